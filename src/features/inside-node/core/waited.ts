/** What a machine had ready before something else came: told by the messages of an event alone. */
import type { AnyFact } from '#node';
import { type Index, type Message, type MessageType, membersOf, type RaftState } from '#raft';
import { type Flight, type Frame, lastIndexOf, type NodeView } from '#sim';
import { isLeaderMessage } from './made.ts';
import type { PendingFlush } from './memory.ts';

/** The messages that had waited: they leave first. */
export function heldFlights(held: PendingFlush, flights: readonly Flight[]): readonly Flight[] {
  if (held.count !== undefined) return flights.slice(0, held.count);
  const waiting = [...held.messages];
  const found: Flight[] = [];
  for (const flight of flights) {
    const { type, term } = flight.message;
    const at = waiting.indexOf(type);
    const wasLeaders = held.state !== 'StateLeader' && isLeaderMessage(type) && (term < held.term || held.state === 'StateFollower');
    if (at >= 0) waiting.splice(at, 1);
    else if (!wasLeaders) break;
    found.push(flight);
  }
  return found;
}

/** Of a leader that applies a change of members: what its first messages say. They are made before, the others after. */
export function commitBefore(facts: readonly AnyFact[], flights: readonly Flight[], { state, commit }: NodeView): Index {
  if (state !== 'StateLeader') return commit;
  const said = flights.find(({ message }) => message.type === 'MsgApp')?.message.commit ?? commit;
  return facts.some((fact) => fact.type === 'ConfApplied' && fact.index <= said) ? said : commit;
}

/** `waits`: by the rule, an answer of this type is sent when it is durable. */
export function leavesEarly(type: MessageType, waits: boolean, isAsync: boolean, state: RaftState): boolean {
  if (isAsync) return !waits && type !== 'MsgVote';
  return !waits && (state === 'StateLeader' || ['MsgAppResp', 'MsgVoteResp', 'MsgPreVoteResp'].includes(type));
}

/** The end of the log before the event adds entries: what a snapshot brings is none, nor what a region begins with that was split off. */
export function lastBefore({ event, facts }: Frame, was: NodeView, { log }: NodeView): Index {
  const { index } = log.snapshot;
  if (facts.some(({ type }) => type === 'LogRestored')) return index;
  return event.type === 'boot' ? Math.max(index, lastIndexOf(was.log)) : lastIndexOf(was.log);
}

/** Whether the message goes to a member, or leaves a joint configuration, that only one of the facts still `ahead` brings about. */
export function followsConfChange(message: Message, ahead: readonly AnyFact[], was: NodeView): boolean {
  const isAhead = (wanted: AnyFact['type']): boolean => ahead.some(({ type }) => type === wanted);
  if (isAhead('ConfApplied') && !message.type.endsWith('Resp') && !membersOf(was.conf).includes(message.to)) return true;
  const last = lastIndexOf(was.log);
  return isAhead('AutoLeaveProposed') && message.entries.some(({ type, index }) => type !== 'EntryNormal' && index > last);
}
