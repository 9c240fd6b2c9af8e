/**
 * The beats of a demonstration, put together: those that somebody has set; where there are none, those of the preset's own file, as far as
 * the run is still the preset's; where the user has changed the run, natural ones follow.
 */
import type { FrameNumber } from '#sim';
import type { Beat } from './beats.ts';

export interface Road {
  /** Ascending. */
  readonly beats: readonly Beat[];
  /** The last frame of which they tell: behind it another run has begun. -1: there is none. */
  readonly tells: FrameNumber;
  /** Behind this frame the way goes on by natural beats. */
  readonly until: FrameNumber;
}

const FOR_EVER = Number.MAX_SAFE_INTEGER;

/** `common`: the last frame that the run shown has in common with the preset. Where somebody has set the beats, the last one is the end. */
export function roadOf(own: readonly Beat[], preset: readonly Beat[], common: FrameNumber): Road {
  if (own.length > 0) return { beats: own, tells: FOR_EVER, until: FOR_EVER };
  const beats = preset.filter(({ frame }) => frame <= common);
  const last = beats.at(-1)?.frame ?? -1;
  return { beats, tells: last < 0 ? last : common, until: last >= 0 && common === FOR_EVER ? FOR_EVER : last };
}

/**
 * Returns the scenes of the laboratory. Bookmarks replace the preset's scenes only if one of them has a note. Otherwise, those with a
 * name join them. `nextCommand` is the frame after which a command follows the last bookmark, and ends that scene.
 */
export function laboratoryScenes(own: readonly Beat[], ofPreset: Road, nextCommand: FrameNumber = FOR_EVER): Pick<Road, 'beats' | 'tells'> {
  if (own.length === 0) return ofPreset;
  if (ofPreset.beats.length === 0 || own.some(({ note }) => note)) return { beats: own, tells: nextCommand };
  const named = own.filter(({ name, frame }) => name !== '' && ofPreset.beats.every((beat) => beat.frame !== frame));
  const beats = [...ofPreset.beats, ...named].sort((a, b) => a.frame - b.frame);
  return { beats, tells: Math.max(ofPreset.tells, named.at(-1)?.frame ?? -1) };
}

/**
 * Returns the frame after which the commands are the user's own; undefined if there are none. `common` is the last frame that the run
 * shares with its preset, and null if it has no preset. A bookmark counts as an author's scene if it has a note, or a name outside a preset.
 */
export function authoredUntil(bookmarks: readonly Beat[], common: FrameNumber | null): FrameNumber | undefined {
  if (common === FOR_EVER) return undefined;
  const isAuthored = common === null || bookmarks.some(({ note }) => note);
  const lastScene = isAuthored ? bookmarks.findLast(({ name, note }) => name || note) : undefined;
  return Math.max(0, common ?? 0, lastScene?.frame ?? 0);
}
