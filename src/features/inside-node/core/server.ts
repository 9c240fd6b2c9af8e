/**
 * Detects what an etcd server does in an event on top of its Raft core: it calls other servers, prints output and makes its own proposals.
 */
import type { AnyFact } from '#node';
import type { Message } from '#raft';
import { type Flight, type Frame, lastIndexOf, type NodeView, sendOrderOf } from '#sim';
import { TERMINAL } from './facts.ts';

export function isTerminalFact({ type }: AnyFact): boolean {
  return TERMINAL.includes(type);
}

/** Returns true for a gRPC message between servers, which bypasses the Raft core. */
export function isBetweenServers({ message }: Flight): boolean {
  return message.type === 'gRPC';
}

/**
 * Returns how many of a leader's new entries its own server proposed in this event. They come last, after the entries that the event
 * brought or the core added.
 */
export function serverProposalCount({ event, facts }: Frame, was: NodeView, now: NodeView): number {
  if (now.state !== 'StateLeader') return 0;
  const appended = lastIndexOf(now.log) - lastIndexOf(was.log);
  const addedByCore = facts.filter(({ type }) => type === 'BecameLeader' || type === 'AutoLeaveProposed').length;
  return Math.max(0, appended - addedByCore - broughtBy(event));
}

/** Returns the number of entries that the event itself proposes. */
function broughtBy(event: Frame['event']): number {
  if (event.type === 'deliver') return event.flight.message.type === 'MsgProp' ? event.flight.message.entries.length : 0;
  if (event.type === 'retry') return 1;
  return event.type === 'command' && (event.command.type === 'request' || event.command.type === 'conf-change') ? 1 : 0;
}

/**
 * Returns true if the message results from a proposal or read that the server itself started, and not directly from the event. It is a
 * forwarded request, or a leader's heartbeat that confirms a read. `flights` are all the messages that the event sends.
 */
export function asksTheLeader(message: Message, frame: Frame, flights: readonly Flight[]): boolean {
  const { event, facts } = frame;
  const position = flights.findIndex((each) => each.message === message);
  // The terminal runs only while the core has nothing to do, so whatever follows its output is the server's doing.
  const followsOutput = facts.slice(0, sendOrderOf(frame)?.[position] ?? 0).some(({ type }) => type === 'Printed');
  const { type } = message;
  const inputType = event.type === 'deliver' ? event.flight.message.type : event.type === 'command' ? event.command.type : event.type;
  if (type === 'MsgHeartbeat') {
    // Heartbeats for reads that waited for the term's first commit precede the MsgApp that announces it. A new read's heartbeats follow
    // that MsgApp.
    const before = flights.slice(0, Math.max(0, position));
    return (
      followsOutput ||
      inputType === 'run' ||
      inputType === 'gRPC' ||
      (inputType === 'MsgAppResp' && before.some((each) => each.message.type === 'MsgApp'))
    );
  }
  if (type !== 'MsgProp' && type !== 'MsgReadIndex') return false;
  if (followsOutput) return true;
  // These inputs explain the message themselves. After 'stored', it is a request that arrived while the disk was busy.
  return !['stored', 'retry', 'request', 'conf-change', type].includes(inputType);
}

/** Returns true if the event has advanced an existing watch to a later revision. */
export function notifiesWatches(was: NodeView, now: NodeView): boolean {
  const before = new Map(was.server?.watches.map((watch) => [watch.key + watch.rangeEnd, watch.next]));
  return now.server?.watches.some(({ key, rangeEnd, next }) => next > (before.get(key + rangeEnd) ?? next)) ?? false;
}

/** Returns the running command lines, by job number, after these facts have started and ended jobs. */
export function typedAfter(typed: ReadonlyMap<number, string>, facts: readonly AnyFact[]): ReadonlyMap<number, string> {
  if (!facts.some(({ type }) => type === 'JobStarted' || type === 'JobEnded')) return typed;
  const next = new Map(typed);
  for (const fact of facts) {
    if (fact.type === 'JobStarted') next.set(fact.job, fact.line);
    else if (fact.type === 'JobEnded') next.delete(fact.job);
  }
  return next;
}
