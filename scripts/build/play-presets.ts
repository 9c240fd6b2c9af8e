/** Plays every preset for the table of src/scenario/presets/played-table.ts. */
import { isDeepStrictEqual } from 'node:util';
import { fetchProgram } from '#programs';
import { PRESETS, runScenarioFile } from '#scenario';
import { presetFile } from '../../src/scenario/presets/library.ts';
import { readPlayed, withSceneTexts, writePlayed } from '../../src/scenario/presets/played.ts';

/** A preset is left out, and played in the page, unless its entry reads back as the very same run. */
export async function playPresets(): Promise<Record<string, string>> {
  const program = await fetchProgram();
  const entries = PRESETS.flatMap(({ id }) => {
    const file = presetFile(id);
    if (file === undefined) return [];
    const { scenario, beats, expectations } = runScenarioFile(file, { program });
    const json = writePlayed({ scenario, beats });
    return expectations.every(({ ok }) => ok) && isDeepStrictEqual(withSceneTexts(readPlayed(json), file), { scenario, beats })
      ? [[id, json]]
      : [];
  });
  return Object.fromEntries(entries);
}
