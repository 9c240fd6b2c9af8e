/**
 * The time axis of the calls' diagram. It keeps the order of times but is not linear: it is stretched where many calls begin and end, so
 * that each is readable, and compressed where none does.
 */
import type { CallRecord, FrameNumber, VirtualTime } from '#sim';

/** A frame in which a call begins or ends. */
interface AxisMoment {
  readonly frame: FrameNumber;
  readonly time: VirtualTime;
  /** The distance from the left edge, in pixels. */
  readonly x: number;
}

export interface CallAxis {
  /** The moments, in frame order. */
  readonly moments: readonly AxisMoment[];
  readonly width: number;
}

/** The margins before the first moment and after the last one, in pixels. Open calls and the playhead extend into the right margin. */
const LEFT_MARGIN = 14;
export const AFTER = 34;
/** The pixels per millisecond, before any gap is limited or stretched. */
const SCALE = 3;
/** The limits of the gap between two moments, in pixels. A smaller gap is hard to see, and a larger one wastes space. */
const MIN_GAP = 16;
const MAX_GAP = 84;
/** The maximum gap while no call is in progress. */
const MAX_IDLE_GAP = 36;

/** Builds the axis. `lengths[i]` is the width in pixels that call i needs, and the axis is stretched to fill at least `width`. */
export function callAxis(calls: readonly CallRecord[], lengths: readonly number[], width: number): CallAxis {
  const at = new Map<FrameNumber, VirtualTime>();
  for (const { call, endedIn } of calls) {
    at.set(call.askedIn, call.askedAt);
    if (endedIn !== undefined) at.set(endedIn, call.endedAt);
  }
  const ends = [...at].sort(([a], [b]) => a - b);
  const gaps = ends.slice(1).map(([, time], i) => {
    const [, before] = ends[i] as [FrameNumber, VirtualTime];
    return Math.min(MAX_GAP, Math.max(MIN_GAP, ((time - before) / 1_000) * SCALE));
  });
  const placeOf = new Map(ends.map(([frame], i) => [frame, i]));
  const spans = calls.map(({ call, endedIn }, i) => {
    const from = placeOf.get(call.askedIn) ?? 0;
    return { from, to: endedIn === undefined ? gaps.length : (placeOf.get(endedIn) ?? from), length: lengths[i] ?? 0 };
  });
  shrinkIdleGaps(gaps, spans);
  stretch(gaps, spans);
  const sum = gaps.reduce((all, gap) => all + gap, 0);
  const fill = sum === 0 ? 1 : Math.max(1, (width - LEFT_MARGIN - AFTER) / sum);
  let x = LEFT_MARGIN;
  const moments = ends.map(([frame, time], i): AxisMoment => {
    if (i > 0) x += (gaps[i - 1] as number) * fill;
    return { frame, time, x: Math.round(x * 10) / 10 };
  });
  return { moments, width: Math.max(width, Math.round(x + AFTER)) };
}

/** A call as the indexes of its first and last moments, with the width in pixels that it needs. */
interface Span {
  readonly from: number;
  readonly to: number;
  readonly length: number;
}

/** Shrinks the gaps during which no call is in progress. */
function shrinkIdleGaps(gaps: number[], spans: readonly Span[]): void {
  const begun = new Array<number>(gaps.length + 1).fill(0);
  for (const { from, to } of spans) {
    begun[from] = (begun[from] ?? 0) + 1;
    begun[to] = (begun[to] ?? 0) - 1;
  }
  let underWay = 0;
  for (const [i, gap] of gaps.entries()) {
    underWay += begun[i] ?? 0;
    if (underWay === 0) gaps[i] = Math.min(MAX_IDLE_GAP, gap);
  }
}

/** Widens the gaps until each call has the width that it needs, starting with the calls that span the fewest gaps. */
function stretch(gaps: number[], spans: readonly Span[]): void {
  for (const { from, to, length } of spans.toSorted((a, b) => a.to - a.from - (b.to - b.from))) {
    let now = 0;
    for (let i = from; i < to; i += 1) now += gaps[i] as number;
    if (now === 0 || now >= length) continue;
    for (let i = from; i < to; i += 1) gaps[i] = ((gaps[i] as number) * length) / now;
  }
}

/** Returns the x coordinate of `time` in `frame`, interpolated between the moments around that frame. */
export function xAt({ moments }: CallAxis, frame: FrameNumber, time: VirtualTime): number {
  const place = moments.findLastIndex((moment) => moment.frame <= frame);
  const [from, to] = [moments[place], moments[place + 1]];
  if (from === undefined) return to === undefined ? 0 : Math.max(2, to.x - LEFT_MARGIN / 2);
  const passed = Math.max(0, time - from.time);
  // After the last moment, time advances at the normal scale until the margin is used up.
  if (to === undefined) return from.x + Math.min(AFTER - 6, (passed / 1_000) * SCALE);
  return to.time <= from.time ? from.x : from.x + ((to.x - from.x) * Math.min(passed, to.time - from.time)) / (to.time - from.time);
}

interface RulerMark {
  readonly x: number;
  readonly time: VirtualTime;
  /** True if the mark is labelled with its time. A label needs room, and must differ from the previous one. */
  readonly written: boolean;
}

export interface Ruler {
  readonly marks: readonly RulerMark[];
  /** The x coordinates of the break marks, which show where the axis is compressed. */
  readonly breaks: readonly number[];
}

/** The width of a time label, in pixels. */
const LABEL_WIDTH = 58;
/** A gap with fewer pixels per millisecond than this gets a break mark. */
const BREAK_SCALE = SCALE / 3;

export function callRuler({ moments, width }: CallAxis): Ruler {
  let free = Number.NEGATIVE_INFINITY;
  let last = -1;
  const marks = moments.map(({ x, time }): RulerMark => {
    const millis = Math.round(time / 1_000);
    const written = x >= free && x + LABEL_WIDTH <= width && millis !== last;
    if (written) [free, last] = [x + LABEL_WIDTH, millis];
    return { x, time, written };
  });
  const breaks = moments.slice(1).flatMap((to, i) => {
    const from = moments[i] as AxisMoment;
    return to.x - from.x < ((to.time - from.time) / 1_000) * BREAK_SCALE ? [(from.x + to.x) / 2] : [];
  });
  return { marks, breaks };
}
