/** The space-time diagram of a part of a run that is not open in a session. */
import { type ClusterSetup, type Frame, type FrameNumber, paceOf, regionFrame } from '#sim';
import type { Drawing } from '#view/drawing';
import { runOfFrames, spaceTimeDrawing } from '#view/space-time';
import type { Catalogue } from '#view/text';

const ROW_HEIGHT = 170;
/** The most election timeouts that are drawn in true time. */
const MAX_TIMEOUTS = 3;
/** The key events that are drawn, the latest. In true time every step counts. */
const LIMIT = 400;

interface Excerpt {
  readonly frames: readonly Frame[];
  readonly setup: ClusterSetup;
  readonly from: FrameNumber;
  readonly to: FrameNumber;
  readonly region: number;
}

/** A short part is drawn in true time, which shows its timeouts. A longer one is drawn in causal order, with repeated elections folded. */
export function runDrawing({ frames, setup, from, to, region }: Excerpt, width: number, text: Catalogue): Drawing {
  const run = runOfFrames(
    setup,
    frames.slice(0, to + 1).map((frame) => regionFrame(frame, region)),
  );
  const isShort = run.frame(to).time - run.frame(from).time <= MAX_TIMEOUTS * paceOf(setup).election && to - from <= LIMIT;
  return spaceTimeDrawing(run, from, to, text, {
    width,
    rowHeight: ROW_HEIGHT,
    axis: isShort ? 'time' : 'order',
    hasKey: false,
    limit: LIMIT,
  });
}
