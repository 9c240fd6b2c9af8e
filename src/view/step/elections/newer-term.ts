import { type Happening, nodeOf } from '#sim';
import type { NarratedRun } from '../run.ts';

/** A leader can also step down within its term: without a quorum, or after its own removal. */
export function hasNewerTerm(run: NarratedRun, { frame, node }: Happening): boolean {
  const termAt = (number: number): number => nodeOf(run.frame(number).nodes, node)?.term ?? 0;
  return termAt(frame) > termAt(frame - 1);
}
