/**
 * Works out the order within an event from its messages: which of them waited for an fsync, and which were created before or after a
 * configuration change.
 */
import type { AnyFact } from '#node';
import { type Index, type Message, type MessageType, membersOf, type RaftState } from '#raft';
import { type Flight, type Frame, lastIndexOf, type NodeView } from '#sim';
import { isLeaderMessage } from './made.ts';
import type { PendingFlush } from './memory.ts';

/**
 * Returns the leading `flights` that had waited for the fsync `held`. If the node has not reported their number, they are recognized by
 * type, or as messages from the node's earlier time as leader.
 */
export function heldFlights(held: PendingFlush, flights: readonly Flight[]): readonly Flight[] {
  if (held.count !== undefined) return flights.slice(0, held.count);
  const waiting = [...held.messages];
  const found: Flight[] = [];
  for (const flight of flights) {
    const { type, term } = flight.message;
    const at = waiting.indexOf(type);
    const isFromTimeAsLeader =
      held.state !== 'StateLeader' && isLeaderMessage(type) && (term < held.term || held.state === 'StateFollower');
    if (at >= 0) waiting.splice(at, 1);
    else if (!isFromTimeAsLeader) break;
    found.push(flight);
  }
  return found;
}

/**
 * Returns the commit index that a leader had before it applied a configuration change in this event, which can let it commit more. Its
 * first MsgApp still carries that index. In all other cases, returns the node's commit index.
 */
export function commitBefore(facts: readonly AnyFact[], flights: readonly Flight[], { state, commit }: NodeView): Index {
  if (state !== 'StateLeader') return commit;
  const sentCommit = flights.find(({ message }) => message.type === 'MsgApp')?.message.commit ?? commit;
  return facts.some((fact) => fact.type === 'ConfApplied' && fact.index <= sentCommit) ? sentCommit : commit;
}

/**
 * Returns true if a message of this type is sent without waiting for the Ready's fsync. `waits` is the result of the rule `waitsForDisk`
 * for the type.
 */
export function leavesEarly(type: MessageType, waits: boolean, isAsync: boolean, state: RaftState): boolean {
  if (isAsync) return !waits && type !== 'MsgVote';
  return !waits && (state === 'StateLeader' || ['MsgAppResp', 'MsgVoteResp', 'MsgPreVoteResp'].includes(type));
}

/**
 * Returns the last index of the log before the event appends entries. Entries that are covered by a received snapshot, or by the initial
 * snapshot of a region that was split off, do not count as appended.
 */
export function lastBefore({ event, facts }: Frame, was: NodeView, { log }: NodeView): Index {
  const { index } = log.snapshot;
  if (facts.some(({ type }) => type === 'LogRestored')) return index;
  return event.type === 'boot' ? Math.max(index, lastIndexOf(was.log)) : lastIndexOf(was.log);
}

/**
 * Returns true if the message can only have been created after one of the facts `ahead`, which have no substep yet. Such a message goes to
 * a member that is still to be added, or carries the entry that leaves a joint configuration.
 */
export function followsConfChange(message: Message, ahead: readonly AnyFact[], was: NodeView): boolean {
  const isAhead = (wanted: AnyFact['type']): boolean => ahead.some(({ type }) => type === wanted);
  if (isAhead('ConfApplied') && !message.type.endsWith('Resp') && !membersOf(was.conf).includes(message.to)) return true;
  const last = lastIndexOf(was.log);
  return isAhead('AutoLeaveProposed') && message.entries.some(({ type, index }) => type !== 'EntryNormal' && index > last);
}
