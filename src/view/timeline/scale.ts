/** The scale of the timeline, on which key events get most of the room and idle time gets little. */
import type { FrameNumber, StopEvents } from '#sim';
import { partOf } from '../drawing/part.ts';
import { placeAtMost } from './run-index.ts';

/** A position is a fraction of the line, from 0 to 1. */
export interface TimelineScale {
  readonly positionOf: (frame: FrameNumber) => number;
  /** Returns the nearest frame. */
  readonly frameAt: (position: number) => FrameNumber;
}

type Events = Pick<StopEvents, 'at'>;

/** The widths of an idle step and of a whole idle stretch. A key event has the width 1. */
const IDLE = { step: 0.25, stretch: 6 };
/** A run that is narrower than this does not fill the line. */
const MIN_WIDTH = 24;
/** Once an idle stretch has its full width, its steps are redistributed only when their number has grown by this factor. */
const RESPREAD_FACTOR = 1.05;

/**
 * Reads each frame of a growing run once.
 * Invariants: `#offsets[i]` is the width of the run up to `#frames[i]`, and never changes. The width of the run never decreases.
 */
class ScaleBuilder {
  /** The key events and the last step of each finished idle stretch, ascending. */
  readonly #frames: FrameNumber[] = [0];
  readonly #offsets: number[] = [0];
  #head: FrameNumber = 0;
  #latest: { readonly scale: TimelineScale; readonly width: number; readonly idleSteps: number } | undefined;

  extend(events: Events, head: FrameNumber): TimelineScale {
    for (; this.#head < head; this.#head += 1) {
      if (events.at(this.#head + 1) === undefined) continue;
      const width = this.#width();
      if (this.#idleSteps() > 0) this.#add(this.#head, width);
      this.#add(this.#head + 1, width + 1);
    }
    const width = this.#width();
    const idleSteps = this.#idleSteps();
    if (this.#latest?.width !== width || idleSteps > this.#latest.idleSteps * RESPREAD_FACTOR) {
      this.#latest = { scale: this.#scale(this.#head, width), width, idleSteps };
    }
    return this.#latest.scale;
  }

  #add(frame: FrameNumber, offset: number): void {
    this.#frames.push(frame);
    this.#offsets.push(offset);
  }

  #idleSteps(): number {
    return this.#head - (this.#frames.at(-1) ?? 0);
  }

  #width(): number {
    return (this.#offsets.at(-1) ?? 0) + Math.min(IDLE.stretch, this.#idleSteps() * IDLE.step);
  }

  #scale(head: FrameNumber, width: number): TimelineScale {
    const frames = { points: this.#frames, end: head };
    const offsets = { points: this.#offsets, end: width };
    const lineWidth = Math.max(MIN_WIDTH, width);
    return {
      positionOf: (frame) => interpolate(frame, frames, offsets) / lineWidth,
      frameAt: (position) => (position * lineWidth >= width ? this.#head : Math.round(interpolate(position * lineWidth, offsets, frames))),
    };
  }
}

interface Axis {
  /** Ascending from 0. */
  readonly points: readonly number[];
  readonly end: number;
}

/** Maps a value from one axis to the other, linearly between their corresponding points. */
function interpolate(value: number, from: Axis, to: Axis): number {
  const index = placeAtMost(from.points, value);
  const part = partOf(value, from.points[index] ?? 0, from.points[index + 1] ?? from.end);
  const start = to.points[index] ?? 0;
  return start + part * ((to.points[index + 1] ?? to.end) - start);
}

/** Undo and branches replace a run's key events together with its frames, so the events identify what a builder has read. */
const BUILDERS = new WeakMap<Events, ScaleBuilder>();

/** Returns the scale of a run whose last frame is `head`. It is the same object for as long as nothing on the line moves. */
export function timelineScale(events: Events, head: FrameNumber): TimelineScale {
  const builder = BUILDERS.get(events) ?? new ScaleBuilder();
  BUILDERS.set(events, builder);
  return builder.extend(events, head);
}
