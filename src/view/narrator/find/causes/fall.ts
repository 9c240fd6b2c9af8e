/** Finds why a leader has lost its place, without words: it has stopped itself, or a follower has timed out. */
import type { NodeId, Term } from '#raft';
import { type Frame, type FrameNumber, isRunning, type NodeView, nodeIn, nodeOf } from '#sim';
import type { NarratedRun } from '../../../step/run.ts';
import type { AtNode, Leadership } from '../../../summary/facts.ts';
import { isMajorityBeyondCuts } from '../reasons/absent-voters.ts';
import { type Silence, silenceBefore } from './silence.ts';

export type Fall =
  | { readonly type: 'stop'; readonly leader: NodeId; readonly isDiskFull: boolean }
  | ({ readonly type: 'timeout'; readonly leader: NodeId; readonly follower: NodeId; readonly frame: FrameNumber } & Silence);

/**
 * `successor` is the next leader, if there is one. Only what happened after the step `from` counts. Returns undefined if the user has
 * started the election, or has crashed, paused or isolated the leader, because those commands speak for themselves.
 */
export function fallOf(run: NarratedRun, from: FrameNumber, leadership: Leadership, successor: Leadership | undefined): Fall | undefined {
  const { node: leader, term, end } = leadership;
  const earlyEnd = end !== undefined && end.frame < (successor?.frame ?? Number.POSITIVE_INFINITY) ? end : undefined;
  if (earlyEnd?.cause === 'crash') return undefined;
  if (earlyEnd?.cause === 'stop') return earlyEnd.frame > from ? stopOf(run.frame(earlyEnd.frame), leader) : undefined;
  const lastReached = earlyEnd?.cause === 'later-term' ? { node: leader, frame: earlyEnd.frame } : successor;
  const timeout = lastReached && timeoutBehind(run, from, term, lastReached);
  if (timeout === undefined || !isLeadingAt(run, timeout.frame, leadership)) return undefined;
  const silence = silenceBefore(run, from, leadership, timeout);
  return silence && { type: 'timeout', leader, follower: timeout.node, frame: timeout.frame, ...silence };
}

function stopOf({ nodes }: Frame, leader: NodeId): Fall | undefined {
  const code = nodeOf(nodes, leader)?.failure?.code;
  return code === 'flush-failed' || code === 'disk-full' ? { type: 'stop', leader, isDiskFull: code === 'disk-full' } : undefined;
}

function isLeadingAt(run: NarratedRun, step: FrameNumber, { node, term }: Leadership): boolean {
  const frame = run.frame(step);
  const leader = nodeOf(frame.nodes, node);
  return isRunning(leader) && leader.state === 'StateLeader' && leader.term === term && !isMajorityBeyondCuts({ run, frame }, leader);
}

/** `reached` is a node that has passed `term`. Follows that later term back, message by message, to the timer that started it. */
function timeoutBehind(run: NarratedRun, from: FrameNumber, term: Term, reached: AtNode): AtNode | undefined {
  const { node } = reached;
  const stateAt = (step: FrameNumber): NodeView | undefined => nodeOf(run.frame(step).nodes, node);
  const hasPassed = (step: FrameNumber): boolean => (stateAt(step)?.term ?? 0) > term;
  const passed = lastStep(from, reached.frame, (step) => hasPassed(step) && !hasPassed(step - 1));
  if (passed === undefined) return undefined;
  const { event } = run.frame(passed);
  // A granted pre-vote carries a term that its sender has not entered.
  const isGrant = event.type === 'deliver' && event.flight.message.type === 'MsgPreVoteResp' && !event.flight.message.reject;
  if (event.type === 'deliver' && event.flight.message.term > term && !isGrant)
    return timeoutBehind(run, from, term, { node: event.flight.message.from, frame: event.flight.sentIn });
  // With PreVote, the timeout comes a round trip before the new term.
  const start = isGrant ? lastStep(from, passed, (step) => startsPreVote(run.frame(step), node)) : passed;
  return start !== undefined && isTimeout(run.frame(start)) ? { node, frame: start } : undefined;
}

/** Returns the last step after `from`, and up to `to`, that passes the test. */
function lastStep(from: FrameNumber, to: FrameNumber, passes: (step: FrameNumber) => boolean): FrameNumber | undefined {
  for (let step = to; step > from; step -= 1) if (passes(step)) return step;
  return undefined;
}

function startsPreVote(frame: Frame, node: NodeId): boolean {
  return nodeIn(frame) === node && frame.facts.some(({ type }) => type === 'BecamePreCandidate');
}

/** In manual mode it is the user who fires a timer. A tick that has waited for the disk arrives with the end of the fsync. */
function isTimeout({ event, manual }: Frame): boolean {
  return manual === undefined && (event.type === 'timer' || event.type === 'stored');
}
