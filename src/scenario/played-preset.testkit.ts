/** Plays each preset's file once for all the test files of a process. `playedOnce` has its frames. */

import type { Frame } from '#sim';
import { runScenarioFile } from './file/run.ts';
import { presetFile } from './presets/library.ts';
import { WITH_PROGRAMS } from './programs.testkit.ts';

type PlayedPreset = Omit<ReturnType<typeof runScenarioFile>, 'frames'> & { readonly last: Frame };

const played = new Map<string, PlayedPreset>();

function play(id: string): PlayedPreset {
  const file = presetFile(id);
  if (file === undefined) throw new Error(`There is no preset ${id}.`);
  const { frames, ...run } = runScenarioFile(file, WITH_PROGRAMS);
  return { ...run, last: frames.at(-1) as Frame };
}

export function playedPreset(id: string): PlayedPreset {
  const run = played.get(id) ?? play(id);
  played.set(id, run);
  return run;
}

/** Returns the scenes of a preset in a language. */
export function translatedBeats(id: string, language: string): PlayedPreset['beats'] {
  const translations = language === 'zh' ? presetFile(id)?.zh : undefined;
  return playedPreset(id).beats.map((beat) => {
    const [name, note] = translations?.get(beat.name) ?? [beat.name, beat.note];
    return { ...beat, name, note };
  });
}
