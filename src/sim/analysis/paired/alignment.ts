/**
 * Says which steps of two runs are shown together. Commands divide both runs into segments. Within a segment, timed runs are aligned by
 * time, and manual runs by the number of events since the command.
 */
import type { FrameNumber, VirtualTime } from '../../command.ts';
import type { Frame } from '../../frame.ts';
import { lastAtMost } from '../../ordered.ts';

/** 0 is the first run, and 1 the second. */
export type Side = 0 | 1;
export type Pair<T> = readonly [first: T, second: T];

export const SIDES: Pair<Side> = [0, 1];

export function otherSide(side: Side): Side {
  return side === 0 ? 1 : 0;
}

export function mapPair<T, Result>([first, second]: Pair<T>, convert: (value: T, side: Side) => Result): Pair<Result> {
  return [convert(first, 0), convert(second, 1)];
}

/** The frames of a run so far. It may grow. */
export interface GrowingRun {
  frame(number: FrameNumber): Frame;
  head(): FrameNumber;
}

/** The command with which a segment begins. */
export interface Anchor {
  /** The command's frame in each run. In a run that lacks the command, the frame before which it would stand. */
  readonly starts: Pair<FrameNumber>;
  /** The run that lacks the command, if one does. */
  readonly missingIn?: Side | undefined;
}

interface Segment {
  readonly starts: Pair<FrameNumber>;
  readonly isManual: boolean;
  /** How far the second run's clock is ahead. Manual commands take different times in the two runs. */
  readonly delay: VirtualTime;
}

/** Ordered lexicographically. `rank` orders the frames of one microsecond. */
type Position = readonly [segment: number, offset: number, rank: number];

/** Invariant: within a run, positions ascend strictly with the frame number. Both runs must reach their last anchor. */
export class Alignment {
  readonly runs: Pair<GrowingRun>;
  readonly #segments: Segment[] = [{ starts: [0, 0], isManual: false, delay: 0 }];

  constructor(runs: Pair<GrowingRun>, anchors: readonly Anchor[]) {
    this.runs = runs;
    let delay = 0;
    for (const { starts, missingIn } of anchors) {
      const side = missingIn === 0 ? 1 : 0;
      if (missingIn === undefined) delay = runs[1].frame(starts[1]).time - runs[0].frame(starts[0]).time;
      this.#segments.push({ starts, delay, isManual: runs[side].frame(starts[side]).manual !== undefined });
    }
  }

  /** Returns a negative number if the first run's frame comes earlier than the second's, and 0 if they coincide. */
  order([first, second]: Pair<FrameNumber>): number {
    return compare(this.#position(0, first), this.#position(1, second));
  }

  /** Returns the frame together with the last frame of the other run that is not later. */
  pairAt(side: Side, frame: FrameNumber): Pair<FrameNumber> {
    return this.#pairAt(side, frame, this.#position(side, frame));
  }

  /** Like `pairAt`, except that the last event of a manual command goes with the last event of that command in the other run. */
  settledPairAt(side: Side, frame: FrameNumber): Pair<FrameNumber> {
    const position = this.#position(side, frame);
    const isSettled = this.#segment(side, frame).isManual && this.runs[side].frame(frame).manual !== 'busy';
    return this.#pairAt(side, frame, isSettled ? [position[0], Number.MAX_SAFE_INTEGER, 0] : position);
  }

  /** Returns true if the other run must grow before the counterpart of this frame is known. */
  isAhead(side: Side, frame: FrameNumber): boolean {
    const other = otherSide(side);
    const head = this.runs[other].head();
    if (this.#segment(side, frame).isManual) return this.runs[other].frame(head).manual === 'busy';
    return compare(this.#position(other, head), this.#position(side, frame)) < 0;
  }

  /** Returns how far the second run's clock is ahead at this frame; undefined in manual mode, where the clocks are unrelated. */
  delayAt(side: Side, frame: FrameNumber): VirtualTime | undefined {
    const { isManual, delay } = this.#segment(side, frame);
    return isManual ? undefined : delay;
  }

  /** Returns the time that both runs have reached, by the clock of each. One run's last event can lie well before the other's. */
  timesAt([first, second]: Pair<FrameNumber>): Pair<VirtualTime> {
    const delay = this.delayAt(1, second) ?? 0;
    const end = Math.max(this.runs[0].frame(first).time, this.runs[1].frame(second).time - delay);
    return [end, end + delay];
  }

  /** Returns the last frame of the second run at a time of the first, which lies between `frame` and its successor. */
  secondAt(frame: FrameNumber, time: VirtualTime): FrameNumber {
    const position = this.#position(0, frame);
    if (this.#segment(0, frame).isManual || time <= position[1]) return this.settledPairAt(0, frame)[1];
    return this.#pairAt(0, frame, [position[0], time, 0])[1];
  }

  #pairAt(side: Side, frame: FrameNumber, position: Position): Pair<FrameNumber> {
    const other = otherSide(side);
    const found = lastAtMost(this.runs[other].head() + 1, (number) => compare(this.#position(other, number), position), 0);
    return side === 0 ? [frame, found] : [found, frame];
  }

  #segmentNumber(side: Side, frame: FrameNumber): number {
    return lastAtMost(this.#segments.length, (each) => (this.#segments[each] as Segment).starts[side], frame);
  }

  #segment(side: Side, frame: FrameNumber): Segment {
    return this.#segments[this.#segmentNumber(side, frame)] as Segment;
  }

  #position(side: Side, frame: FrameNumber): Position {
    const segment = this.#segmentNumber(side, frame);
    const { starts, isManual, delay } = this.#segments[segment] as Segment;
    const start = starts[side];
    if (isManual) return [segment, frame - start, 0];
    const run = this.runs[side];
    const { time } = run.frame(frame);
    let first = frame;
    while (first > start && run.frame(first - 1).time === time) first -= 1;
    return [segment, side === 0 ? time : time - delay, frame - first];
  }
}

function compare(a: Position, b: Position): number {
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2];
}
