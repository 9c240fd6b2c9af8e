/** Finds moments by frame. A moment is a group of key events that share one headline, and lists of moments ascend by frame. */
import { type FrameNumber, lastAtMost, type Moment } from '#sim';

/** Returns the latest moment that begins at or before a frame; null if there is none. */
export function momentAt(moments: readonly Moment[], frame: FrameNumber): Moment | null {
  return moments[indexAt(moments, frame)] ?? null;
}

/** Returns up to `count` moments that begin after a frame. */
export function momentsAfter(moments: readonly Moment[], frame: FrameNumber, count: number): readonly Moment[] {
  const first = indexAt(moments, frame) + 1;
  return moments.slice(first, first + count);
}

function indexAt(moments: readonly Moment[], frame: FrameNumber): number {
  return lastAtMost(moments.length, (index) => (moments[index] as Moment).frame, frame);
}

/** Compares by value, because a rebuilt list of moments holds new objects. */
export function isSameMoment(a: Moment | null, b: Moment | null): boolean {
  return a === b || (a !== null && b !== null && a.frame === b.frame && a.type === b.type);
}
