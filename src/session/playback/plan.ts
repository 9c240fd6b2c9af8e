/** Where playback is going as a whole (its goal), and how far it may go in one animation frame (its plan). */
import type { FrameNumber, VirtualTime } from '#sim';
import type { Narration } from '../state/narration.ts';
import type { ShownText } from './reading-time.ts';

/**
 * The place at which playback pauses by itself. Whatever the goal, it also pauses at a breakpoint, a violation or the end of the run.
 *
 * - `none`: it plays on.
 * - `conclusion`: the user pressed Play or Replay, so it pauses at the last scene.
 * - `next-scene`: it pauses at the next scene of the user's commands, whose frame may not be known yet.
 * - `frame`: it pauses at a given frame, such as that of an author's scene.
 *
 * The last two are destinations, towards which playback skips idle time. With `orConclusion`, it pauses at the last scene if that comes first.
 */
export type Goal =
  | { readonly type: 'none' }
  | { readonly type: 'conclusion' }
  | { readonly type: 'next-scene'; readonly orConclusion: boolean }
  | { readonly type: 'frame'; readonly frame: FrameNumber; readonly orConclusion: boolean };

export interface StartOptions {
  /** The user pressed Play, so playback leaves the scene on the screen at once, and pauses at the last scene. */
  readonly isByUser?: boolean;
  /** Playback pauses at the next scene of the user's commands. An author's scene has a known frame, which is given as `until` instead. */
  readonly stopsAtScene?: boolean;
  /** The constant speed on the way to `until`, in virtual microseconds per second at normal tempo. The user's setting stays as it is. */
  readonly speed?: number;
}

/** Converts the arguments of `Session.play`. */
export function goalOf(until: FrameNumber | undefined, { isByUser = false, stopsAtScene = false }: StartOptions): Goal {
  if (stopsAtScene) return { type: 'next-scene', orConclusion: isByUser };
  if (until !== undefined && Number.isFinite(until)) return { type: 'frame', frame: until, orConclusion: isByUser };
  return { type: isByUser ? 'conclusion' : 'none' };
}

export function isDestination(goal: Goal): goal is Extract<Goal, { type: 'next-scene' | 'frame' }> {
  return goal.type === 'next-scene' || goal.type === 'frame';
}

export function includesConclusion(goal: Goal): boolean {
  return isDestination(goal) ? goal.orConclusion : goal.type === 'conclusion';
}

export function withoutDestination(goal: Goal): Goal {
  return { type: includesConclusion(goal) ? 'conclusion' : 'none' };
}

/** A frame number that no run reaches. As a limit, it means that there is none. */
export const NO_LIMIT: FrameNumber = Number.MAX_SAFE_INTEGER;

/** One animation frame, before the playhead moves. */
export interface Tick {
  /** The frame of the run that is shown. */
  readonly cursor: FrameNumber;
  /** The playhead's virtual time. */
  readonly now: VirtualTime;
  /** The real time since the previous animation frame, multiplied by the tempo that the user has chosen. */
  readonly seconds: number;
  readonly text: ShownText;
}

/** How far the playhead may move in one animation frame. It needs both limits, because several frames of a run can have the same time. */
export interface Reach {
  readonly time: VirtualTime;
  readonly lastFrame: FrameNumber;
}

/** A reach, with the narration that applies unless the playhead arrives at something new. */
export interface Plan extends Reach {
  readonly narration: Narration;
}
