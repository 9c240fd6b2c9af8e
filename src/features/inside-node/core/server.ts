/** What a whole etcd server above the core does in an event, beside what the core does: it talks to other servers, prints, and proposes by itself. */
import type { AnyFact } from '#node';
import type { Message } from '#raft';
import { type Flight, type Frame, lastIndexOf, type NodeView } from '#sim';
import { TERMINAL } from './facts.ts';

export function isTerminalFact({ type }: AnyFact): boolean {
  return TERMINAL.includes(type);
}

/** A call from server to server, which no core sees. */
export function isBetweenServers({ message }: Flight): boolean {
  return message.type === 'gRPC';
}

/** How many of a leader's new entries its own server has proposed; the others came with the event itself, before them. */
export function serverProposalCount({ event, facts }: Frame, was: NodeView, now: NodeView): number {
  if (now.state !== 'StateLeader') return 0;
  const fresh = lastIndexOf(now.log) - lastIndexOf(was.log);
  const made = facts.filter(({ type }) => type === 'BecameLeader' || type === 'AutoLeaveProposed').length;
  return Math.max(0, fresh - made - broughtBy(event));
}

function broughtBy(event: Frame['event']): number {
  if (event.type === 'deliver') return event.flight.message.type === 'MsgProp' ? event.flight.message.entries.length : 0;
  if (event.type === 'retry') return 1;
  return event.type === 'command' && (event.command.type === 'request' || event.command.type === 'conf-change') ? 1 : 0;
}

/** The server has proposed something at a follower, or wants to read: the event itself has not. `flights`: all that leave in the event. */
export function asksTheLeader(message: Message, { event, facts }: Frame, flights: readonly Flight[]): boolean {
  const { type } = message;
  const asked = event.type === 'deliver' ? event.flight.message.type : event.type === 'command' ? event.command.type : event.type;
  if (type === 'MsgHeartbeat') {
    // Reads that have waited for the first commit of a term are asked before it is told; others after that.
    const before = flights.slice(
      0,
      Math.max(
        0,
        flights.findIndex((each) => each.message === message),
      ),
    );
    return asked === 'run' || asked === 'gRPC' || (asked === 'MsgAppResp' && before.some((each) => each.message.type === 'MsgApp'));
  }
  if (type !== 'MsgProp' && type !== 'MsgReadIndex') return false;
  // The entries that a flush lets the server apply can end its waiting reads. It prints their results, and then starts the next read.
  if (asked === 'stored' && type === 'MsgReadIndex' && facts.some((fact) => fact.type === 'Printed')) return true;
  // What was asked while the disk was busy leaves with the next Ready.
  return !['stored', 'retry', 'request', 'conf-change', type].includes(asked);
}

/** A watch has heard of a revision that it had not heard of before. */
export function notifiesWatches(was: NodeView, now: NodeView): boolean {
  const before = new Map(was.server?.watches.map((watch) => [watch.key + watch.rangeEnd, watch.next]));
  return now.server?.watches.some(({ key, rangeEnd, next }) => next > (before.get(key + rangeEnd) ?? next)) ?? false;
}

/** Command lines that go on, after these facts. */
export function typedAfter(typed: ReadonlyMap<number, string>, facts: readonly AnyFact[]): ReadonlyMap<number, string> {
  if (!facts.some(({ type }) => type === 'JobStarted' || type === 'JobEnded')) return typed;
  const next = new Map(typed);
  for (const fact of facts) {
    if (fact.type === 'JobStarted') next.set(fact.job, fact.line);
    else if (fact.type === 'JobEnded') next.delete(fact.job);
  }
  return next;
}
