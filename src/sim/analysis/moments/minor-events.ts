/** The events that matter to someone who steps through a run, whether or not playback has a headline for them. */

import type { AnyFact } from '#node';
import type { Frame, NodeView } from '../../frame.ts';
import { lastIdOf } from '../../log-view.ts';
import { quorumIndex } from '../../quorum.ts';
import { nodeOf } from '../../role.ts';

const FACTS: ReadonlySet<AnyFact['type']> = new Set<AnyFact['type']>([
  ...(['BecamePreCandidate', 'VoteCast', 'VotesCounted', 'ProgressDecreased', 'SnapshotIgnored', 'ConfApplied'] as const),
  ...(['ProposalDroppedNoLeader', 'ProposalNotForwarded', 'ProposalDroppedInTransfer', 'ProposalOverLimit'] as const),
  ...(['SplitOff', 'MemberLeft', 'FellAsleep', 'WokeUp', 'ProposalHeld', 'ProposalsReleased'] as const),
]);

/** `before` and `after`: the node of the frame's event, if it has one. */
export function isMinorEvent(previous: Frame, frame: Frame, before: NodeView | undefined, after: NodeView | undefined): boolean {
  const { event } = frame;
  // A recording of real logs has frames only for lines that matter.
  if (event.type === 'command' || frame.told !== undefined) return true;
  if (event.type === 'boot') return frame.time > 0 || frame.nodes.every(({ incarnation }) => incarnation > 0);
  if (before === undefined || after === undefined) return false;
  return (
    changesState(before, after) ||
    storesState(before, after) ||
    changesReplication(before, after) ||
    rejectsStaleRequest(frame, before) ||
    answersClient(previous, frame) ||
    advancesRead(frame, before, after) ||
    advancesTransfer(frame, before, after) ||
    frame.facts.some(({ type }) => FACTS.has(type))
  );
}

function changesState(before: NodeView, after: NodeView): boolean {
  if (before.health !== after.health || before.state !== after.state) return true;
  if (before.term !== after.term || before.vote !== after.vote || before.commit !== after.commit) return true;
  if (before.log === after.log) return false;
  const [was, is] = [lastIdOf(before.log), lastIdOf(after.log)];
  return was.index !== is.index || was.term !== is.term;
}

function storesState(before: NodeView, after: NodeView): boolean {
  const [was, is] = [before.durable, after.durable];
  if (before.stable !== after.stable || was.term !== is.term || was.vote !== is.vote) return true;
  return was.last.index !== is.last.index || was.last.term !== is.last.term;
}

/** True if the leader counts a copy of an entry that still lacks a majority, or goes back in a follower's log. */
function changesReplication(before: NodeView, after: NodeView): boolean {
  if (before.progress === after.progress || after.state !== 'StateLeader') return false;
  return after.progress.some(({ id, match, next, learner }, position) => {
    const old = before.progress[position];
    if (old?.id !== id) return false;
    if (match === old.match) return next < old.next;
    return !learner && match > before.commit && match > quorumIndex(before);
  });
}

/** A stale message that gets no reply has no effect. */
function rejectsStaleRequest({ event, facts }: Frame, node: NodeView): boolean {
  if (event.type !== 'deliver' || facts.some(({ type }) => type === 'LowerTermIgnored')) return false;
  const { type, term } = event.flight.message;
  return term < node.term && (type === 'MsgApp' || type === 'MsgHeartbeat');
}

function answersClient(previous: Frame, { calls }: Frame): boolean {
  if (calls === previous.calls) return false;
  const wasAnswered = (id: number): boolean => previous.calls.some(({ call, status }) => call === id && status === 'answered');
  // The same object is the same answer, but an equal answer can be another object.
  return calls.some((each) => each.status === 'answered' && !previous.calls.includes(each) && !wasAnswered(each.call));
}

/** True at each phase of a read: it is forwarded, a follower confirms the leader, the leader counts that, and the read index returns. */
export function advancesRead({ event, nodes }: Frame, before: NodeView, after: NodeView): boolean {
  if (before.reads !== after.reads && JSON.stringify(before.reads) !== JSON.stringify(after.reads)) return true;
  if (event.type !== 'deliver') return false;
  const { type, from, context, term } = event.flight.message;
  if (type === 'MsgReadIndex' || type === 'MsgReadIndexResp') return true;
  if (type !== 'MsgHeartbeat' || context === undefined || term !== after.term) return false;
  return (
    nodeOf(nodes, from)?.reads?.some(({ waitsFor, confirmedBy }) => waitsFor === 'majority' && !confirmedBy.includes(after.id)) === true
  );
}

export function advancesTransfer({ event, facts }: Frame, before: NodeView, after: NodeView): boolean {
  if (before.leadTransferee !== after.leadTransferee || facts.some(({ type }) => type === 'TimeoutNowAfterCatchUp')) return true;
  return event.type === 'deliver' && (event.flight.message.type === 'MsgTransferLeader' || event.flight.message.type === 'MsgTimeoutNow');
}
