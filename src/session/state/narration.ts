/** What the page says about the playhead's position during playback. */
import type { FrameNumber, Moment, VirtualTime } from '#sim';

/** A scene with a note, at which playback stands still or towards which it moves. */
export interface NarratedScene {
  readonly frame: FrameNumber;
  /** The seconds that the scene takes to read at normal tempo. */
  readonly seconds: number;
}

export interface Narration {
  /** The scene that is being read. */
  readonly scene: NarratedScene | null;
  /** The scene to which playback moves without narrating the events on its way. */
  readonly comingScene: NarratedScene | null;
  /** Playback stands still at an event on its way to a scene. */
  readonly isBetweenScenes: boolean;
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
  scene: null,
  comingScene: null,
  isBetweenScenes: false,
  moment: null,
  heldSince: null,
  isStill: false,
  playedFrom: 0,
  leap: 0,
  isPast: false,
  isPrelude: false,
  calm: false,
};
