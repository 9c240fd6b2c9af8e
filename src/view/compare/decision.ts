/** Marks the decision of a rule's story in both runs. */

import type { NodeId } from '#raft';
import { type FrameNumber, mapPair, nodeOf, type Pair, type Side } from '#sim';
import { timerMillis } from '../frame/election.ts';
import { type Mark, marksOf, note } from '../step/mark.ts';
import type { NarratedRun } from '../step/run.ts';
import { stepAt } from '../step/step.ts';

/** Adds what the step's own marks may lack: the message that the node reacts to, and its vote if the runs differ in that. */
export function decisionMarks(
  runs: Pair<NarratedRun>,
  steps: Pair<FrameNumber>,
  side: Side,
  node: NodeId,
  own: readonly Mark[],
): readonly Mark[] {
  const marks = withCause(own, runs[side], steps[side], node);
  const views = mapPair(runs, (run, each) => nodeOf(run.frame(steps[each]).nodes, node));
  const differsInVote = views[0]?.term === views[1]?.term && views[0]?.vote !== views[1]?.vote;
  if (!differsInVote || marksOf(own, 'note', node).length > 0) return marks;
  const vote = views[side]?.vote ?? 0;
  const voteNote = note(node, (text) => (vote === 0 ? text.marks.noVote : text.screen.stage.votedFor(vote)), { isProminent: true });
  return [...marks, voteNote];
}

/** Adds the step's delivery if it is missing. A step at which its run has settled is described as an outcome, which has no cause. */
export function withCause(marks: readonly Mark[], run: NarratedRun, step: FrameNumber, receiver?: NodeId): readonly Mark[] {
  return marksOf(marks, 'cause').length > 0 ? marks : [...marks, ...marksOf(stepAt(run, step).marks, 'cause', receiver)];
}

/** States the time until the node's election timeout, because two arcs are hard to compare. */
export function timeoutNotes(run: NarratedRun, step: FrameNumber, id: NodeId): readonly Mark[] {
  const frame = run.frame(step);
  const node = nodeOf(frame.nodes, id);
  const milliseconds = node && timerMillis(node, frame.time, run.setup());
  if (milliseconds === undefined) return [];
  return [note(id, ({ compare }) => compare.timeoutIn(milliseconds), { isProminent: true })];
}
