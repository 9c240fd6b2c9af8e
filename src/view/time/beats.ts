/** The beats of a demonstration: the steps at which whoever presents stops and speaks. Where none are named, the run's moments are its beats. */

import type { FrameNumber, Point } from '#sim';

export interface Beat {
  readonly frame: FrameNumber;
  readonly name: string;
  /** The second line of the scene. Absent: none. */
  readonly note?: string;
  readonly points?: readonly Point[];
}

/** The beat that the frame is at or behind; undefined before the first. `beats` ascend. */
export function beatAt(beats: readonly Beat[], frame: FrameNumber): Beat | undefined {
  return beats.findLast((beat) => beat.frame <= frame);
}
