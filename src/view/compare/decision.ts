/** Marks the decision of a rule's story in both runs. */
import type { NodeId } from '#raft';
import { type FrameNumber, mapPair, nodeOf, type Pair, type Side } from '#sim';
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
  // A step at which its run has settled is described as an outcome, which has no cause.
  const cause = marksOf(own, 'cause').length > 0 ? [] : marksOf(stepAt(runs[side], steps[side]).marks, 'cause', node);
  const views = mapPair(runs, (run, each) => nodeOf(run.frame(steps[each]).nodes, node));
  const differsInVote = views[0]?.term === views[1]?.term && views[0]?.vote !== views[1]?.vote;
  if (!differsInVote || marksOf(own, 'note', node).length > 0) return [...own, ...cause];
  const vote = views[side]?.vote ?? 0;
  const voteNote = note(node, ({ marks, screen }) => (vote === 0 ? marks.noVote : screen.stage.votedFor(vote)), { isProminent: true });
  return [...own, ...cause, voteNote];
}
