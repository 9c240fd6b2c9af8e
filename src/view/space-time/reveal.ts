/** Decides which part of the time axis is in view while the run is paused. */
import type { Frame, VirtualTime } from '#sim';
import { framePosition, timePosition } from './axis.ts';
import type { SpaceTimePlan } from './scene.ts';

type Span = readonly [number, number];

/** Pixels that stay visible on both sides of a span. */
const MARGIN = 36;

/**
 * Returns the span from the direct cause of the current event to the playhead. Simultaneous events have different positions, so the
 * playhead is on the current event unless the clock has moved on since.
 */
export function currentSpan({ axis, index, frameAt }: SpaceTimePlan, frame: Frame, now: VirtualTime): Span {
  const event = framePosition(axis, frame);
  const causes = (index.causality.causes[frame.number] ?? []).filter(({ kind }) => kind !== 'machine');
  const start = Math.min(event, ...causes.map((cause) => framePosition(axis, frameAt(cause.frame))));
  return [start, now > frame.time ? Math.max(event, timePosition(axis, now)) : event];
}

/**
 * Returns the scroll position that shows the span in a window of `length` pixels, or at least the span's end. That is `scroll` itself if the
 * span is visible there. Otherwise the end goes to the fraction `ahead` of the window, or further if the span needs the room.
 */
export function scrollToShow([start, end]: Span, scroll: number, length: number, ahead: number): number {
  const first = end - start <= length - 2 * MARGIN ? start : end;
  if (first >= scroll + MARGIN && end <= scroll + length - MARGIN) return scroll;
  return Math.max(0, Math.min(end - length * ahead, first - MARGIN));
}
