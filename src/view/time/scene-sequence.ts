/**
 * Chooses the scenes of a run. The user's bookmarks come first. Without any, the preset's scenes apply for as long as the run is still the
 * preset's run.
 */
import type { FrameNumber } from '#sim';
import type { Beat } from './scenes.ts';

export interface SceneSequence {
  /** The scenes, in ascending order of their frames. */
  readonly beats: readonly Beat[];
  /** The last frame that the scenes describe. It is -1 if there are none, and the largest integer if they describe the whole run. */
  readonly lastDescribedFrame: FrameNumber;
  /** After this frame, a presentation stops at the run's key events instead. */
  readonly until: FrameNumber;
}

const FOR_EVER = Number.MAX_SAFE_INTEGER;

/** `common` is the last frame that the run shares with its preset. If the user has set scenes, the presentation ends at the last of them. */
export function sceneSequenceOf(own: readonly Beat[], preset: readonly Beat[], common: FrameNumber): SceneSequence {
  if (own.length > 0) return { beats: own, lastDescribedFrame: FOR_EVER, until: FOR_EVER };
  const beats = preset.filter(({ frame }) => frame <= common);
  const last = beats.at(-1)?.frame ?? -1;
  return { beats, lastDescribedFrame: last < 0 ? last : common, until: last >= 0 && common === FOR_EVER ? FOR_EVER : last };
}

/**
 * Returns the scenes of the laboratory. Bookmarks replace the preset's scenes only if one of them has a note. Otherwise, those with a
 * name join them. `nextCommand` is the frame after which a command follows the last bookmark, and ends that scene.
 */
export function laboratoryScenes(
  own: readonly Beat[],
  ofPreset: SceneSequence,
  nextCommand: FrameNumber = FOR_EVER,
): Pick<SceneSequence, 'beats' | 'lastDescribedFrame'> {
  if (own.length === 0) return ofPreset;
  if (ofPreset.beats.length === 0 || own.some(({ note }) => note)) return { beats: own, lastDescribedFrame: nextCommand };
  const named = own.filter(({ name, frame }) => name !== '' && ofPreset.beats.every((beat) => beat.frame !== frame));
  const beats = [...ofPreset.beats, ...named].sort((a, b) => a.frame - b.frame);
  return { beats, lastDescribedFrame: Math.max(ofPreset.lastDescribedFrame, named.at(-1)?.frame ?? -1) };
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
