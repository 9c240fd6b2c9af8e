import type { FrameNumber, RunOptions } from '#sim';
import { presetSource } from './library.ts';
import type { PresetBeats } from './playable-preset.ts';

/** Plays a preset in pieces, and returns its scenes, or undefined if there is no such preset. */
export function* playPresetBeats(
  id: string,
  seed: number,
  language = 'en',
  options?: RunOptions,
): Generator<FrameNumber, PresetBeats | undefined> {
  const source = presetSource(id);
  return source && (yield* source.playBeats(seed, language, options));
}
