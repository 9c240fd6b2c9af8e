/** The scenes of a demonstration, which are the steps at which a presenter stops and speaks. */

import type { FrameNumber, Point } from '#sim';

export interface Beat {
  readonly frame: FrameNumber;
  readonly name: string;
  /** The second line of the scene. Absent: none. */
  readonly note?: string;
  readonly speakerNote?: string;
  readonly points?: readonly Point[];
}

/** Returns the last scene at or before the frame, or undefined before the first one. The scenes must be in ascending order. */
export function latestSceneAt(beats: readonly Beat[], frame: FrameNumber): Beat | undefined {
  return beats.findLast((beat) => beat.frame <= frame);
}
