/** The beats of a preset: the moments that its own file names, with what there is to say about each. */
import type { FrameNumber, RunOptions } from '#sim';
import type { ScenarioFile } from '../file/read.ts';
import { type Beat, playScenarioFile } from '../file/run.ts';
import type { Scenario } from '../scenario.ts';
import { presetFile } from './library.ts';
import { playedPreset } from './played.ts';

export interface PresetBeats {
  /** The run that the beats are moments of: the preset, with the seed asked for. */
  readonly scenario: Scenario;
  /** In the order of the file. */
  readonly beats: readonly Beat[];
}

/**
 * Plays the preset in pieces, each the frame that it has come to. With another seed than its own the run may tell another story: from where
 * an expectation of the file does not come true there are no beats. Undefined: there is no such preset.
 */
export function* playPresetBeats(
  id: string,
  seed: number,
  language = 'en',
  options?: RunOptions,
): Generator<FrameNumber, PresetBeats | undefined> {
  const file = presetFile(id);
  if (file === undefined) return undefined;
  const played = playedPreset(file, seed);
  if (played !== undefined) return { ...played, beats: played.beats.map((beat) => inLanguage(beat, file, language)) };
  // To read it has taken some time already.
  yield 0;
  const { scenario, beats, expectations } = yield* playScenarioFile({ ...file, seed }, options);
  const off = expectations.find(({ ok }) => !ok)?.frame ?? Number.POSITIVE_INFINITY;
  return { scenario, beats: beats.filter(({ frame }) => frame < off).map((beat) => inLanguage(beat, file, language)) };
}

function inLanguage(beat: Beat, { zh }: ScenarioFile, language: string): Beat {
  const [name, note] = (language === 'zh' && zh.get(beat.name)) || [beat.name, beat.note];
  return { ...beat, name, note };
}
