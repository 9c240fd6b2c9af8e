/** Summarizes a long run in portions. Its first picture would otherwise do all of that in one task. */
import type { FrameNumber } from '#sim';
import { hasOutcomes, lastCommandAt, type SummarizedRun } from './summary.ts';

/** The number of frames in a portion. They take about 40 ms. */
const PORTION = 4_000;

/** Yields after each portion, so that the caller can let the browser draw. */
export function* readAhead(run: SummarizedRun, last: FrameNumber): Generator<unknown> {
  if (!hasOutcomes(run.setup())) return;
  // Any question about a step makes the summary read the frames up to that step.
  for (let step = PORTION; step <= last; step += PORTION) yield lastCommandAt(run, step);
}
