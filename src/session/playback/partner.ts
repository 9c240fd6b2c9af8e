/** A second run that shares the playhead. */
import type { FrameNumber, VirtualTime } from '#sim';

/** The frame that a run shows, and its last frame. */
export interface RunPosition {
  readonly cursor: FrameNumber;
  readonly head: FrameNumber;
}

export interface Partner {
  /** Steps both runs to the adjacent stop of either, or to the adjacent event. */
  step(direction: 1 | -1, to: 'stop' | 'event'): Promise<void>;
  /**
   * Returns how far playback at Auto speed may go in this animation frame. `wanted` is the first run's wish; `isCalm`: it has nothing to
   * announce.
   */
  pace(wanted: VirtualTime, isCalm: boolean, seconds: number): VirtualTime;
  /** Returns true while the partner sets the pace itself. */
  isLeading(): boolean;
  /** While the partner sets the pace itself, returns how far playback may go in this animation frame. */
  lead(seconds: number): VirtualTime | undefined;
  /** Brings the second run to the playhead. It is called in every animation frame of playback. */
  follow(): void;
  /** Returns the second run's position; undefined while that run is out of date. */
  position(): RunPosition | undefined;
  /** Makes the second run again if it is out of date. Call it from the task queue. */
  update(): Promise<void>;
}
