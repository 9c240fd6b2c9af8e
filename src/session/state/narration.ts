/** What the page says about the playhead's position during playback. */
import type { FrameNumber, Moment, VirtualTime } from '#sim';

export interface Narration {
  /** The latest moment at or before the frame shown. */
  readonly moment: Moment | null;
  /** The frame of `moment`; null once its headline has expired. */
  readonly heldSince: FrameNumber | null;
  /** Time stands still at a decisive event, whose paused picture is shown. */
  readonly isStill: boolean;
  /** The step at which playback started, or at which the last command was given. */
  readonly playedFrom: FrameNumber;
  /** The length of the stretch that is being fast-forwarded; 0 if there is none. */
  readonly leap: VirtualTime;
  /** Playback has fast-forwarded since `moment`. */
  readonly isPast: boolean;
  /** Playback is skipping to the first scene, and the moments before it are not narrated. */
  readonly isPrelude: boolean;
  /** No further moment will occur by itself, and the last headline has been shown long enough. */
  readonly calm: boolean;
}

export const NO_NARRATION: Narration = {
  moment: null,
  heldSince: null,
  isStill: false,
  playedFrom: 0,
  leap: 0,
  isPast: false,
  isPrelude: false,
  calm: false,
};
