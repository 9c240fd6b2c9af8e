/** The node and the log entry that the text of a step is about. */
import type { Index, NodeId } from '#raft';
import { type Frame, type FrameNumber, lastIndexOf, type NodeView, nodeIn, nodeOf } from '#sim';
import type { NarratedRun } from './narrated-run.ts';

export interface StepSubject {
  readonly node: NodeId | undefined;
  /** An index in that node's log. */
  readonly index: Index | undefined;
}

export function subjectOf(run: NarratedRun, step: FrameNumber): StepSubject {
  const frame = run.frame(run.keyEvents().at(step)?.decision ?? step);
  const [before, after] = [run.frame(frame.number - 1), frame].map(({ nodes }) => nodeOf(nodes, nodeIn(frame)));
  if (frame.event.type === 'boot' && frame.time === 0) return { node: undefined, index: undefined };
  const isRunning = before?.health === 'up' && after?.health === 'up';
  return { node: after?.id, index: isRunning ? changedIndex(frame, before, after) : undefined };
}

function changedIndex({ facts }: Frame, before: NodeView, after: NodeView): Index | undefined {
  const check = facts.find((fact) => fact.type === 'ConflictFound' || fact.type === 'AppendRejected');
  if (check !== undefined) return check.index <= lastIndexOf(after.log) ? check.index : undefined;
  if (lastIndexOf(after.log) > lastIndexOf(before.log)) return lastIndexOf(after.log);
  if (after.commit > before.commit) return after.commit;
  return after.stable > before.stable ? after.stable : undefined;
}
