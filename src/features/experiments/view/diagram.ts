/** The space-time diagram of a part of a run that is not open in a session. */
import { type Frame, type FrameNumber, regionFrame } from '#sim';
import { messageLabel } from '#view/frame';
import {
  type Axis,
  chooseLanes,
  EMPTY_AXIS,
  extendAxis,
  extendSpaceTime,
  framePosition,
  leastAcross,
  nothingDrawn,
  type SpaceTimePlan,
} from '#view/space-time';
import type { Catalogue } from '#view/text';
import { extendRunIndex } from '#view/timeline';

/** Pixels. */
const MARGIN = 20;
const HEIGHT = 170;
const ZOOM = { least: 0.4, toScale: 0.6, most: 4 };

export interface RunDiagram {
  readonly plan: SpaceTimePlan;
  /** The positions of the part on the axis. */
  readonly start: number;
  readonly end: number;
}

/** Time is to scale if the part then fits into `width`. Otherwise idle time is skipped, and the diagram may be wider. */
export function runDiagram(frames: readonly Frame[], from: FrameNumber, to: FrameNumber, width: number, text: Catalogue): RunDiagram {
  const shown = frames.slice(0, to + 1).map((frame) => regionFrame(frame, 1));
  const frameAt = (number: FrameNumber): Frame => shown[Math.max(0, Math.min(number, to))] as Frame;
  const { told, lanes } = extendRunIndex(undefined, frameAt, to);
  const index = extendAxis(EMPTY_AXIS, told.at(-1) === to ? told : [...told, to], frameAt);
  const fittingZoom = (mode: Axis['mode']): number => {
    const length = (zoom: number): number =>
      framePosition({ index, mode, zoom }, frameAt(to)) - framePosition({ index, mode, zoom }, frameAt(from));
    return Math.min(ZOOM.most, (width - 2 * MARGIN - length(0)) / (length(1) - length(0) || 1));
  };
  const mode = fittingZoom('time') >= ZOOM.toScale ? 'time' : 'elide';
  const axis: Axis = { index, mode, zoom: Math.max(ZOOM.least, fittingZoom(mode)) };
  const choice = chooseLanes(frameAt(to), []);
  const plan: SpaceTimePlan = {
    index: extendSpaceTime(undefined, frameAt, to),
    lanes,
    axis,
    choice,
    frameAt,
    down: false,
    across: Math.max(HEIGHT, leastAcross(false, choice)),
    heartbeats: false,
    gapText: text.spaceTime.gap,
    messageLabel: (message) => messageLabel(message, text),
    millis: text.spaceTime.tick,
    hidesFuture: true,
    drawn: nothingDrawn(),
  };
  return { plan, start: framePosition(axis, frameAt(from)) - MARGIN, end: framePosition(axis, frameAt(to)) + MARGIN };
}
