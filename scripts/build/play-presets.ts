/** Plays every preset for the table of src/scenario/presets/played-table.ts, and for the module of each preset. */
import { isDeepStrictEqual } from 'node:util';
import { fetchProgram } from '#programs';
import { PRESETS, runScenarioFile } from '#scenario';
import { writeBuiltPreset } from '../../src/scenario/presets/built-preset.ts';
import { presetFile } from '../../src/scenario/presets/library.ts';
import { readPlayed, withSceneTexts, writePlayed } from '../../src/scenario/presets/played.ts';

export interface PlayedTables {
  /** For the library, which has the files' reader. */
  readonly played: Record<string, string>;
  /** For the link of one preset. */
  readonly built: Record<string, string>;
}

/** A preset is left out, and played in the page, unless its entry reads back as the very same run. */
export async function playPresets(): Promise<PlayedTables> {
  const program = await fetchProgram();
  const entries = PRESETS.flatMap(({ id }) => {
    const file = presetFile(id);
    if (file === undefined) return [];
    const { scenario, beats, expectations } = runScenarioFile(file, { program });
    const played = writePlayed({ scenario, beats });
    const isFaithful =
      expectations.every(({ ok }) => ok) && isDeepStrictEqual(withSceneTexts(readPlayed(played), file), { scenario, beats });
    return isFaithful ? { id, played, built: writeBuiltPreset(file, { scenario, beats }) } : [];
  });
  return {
    played: Object.fromEntries(entries.map(({ id, played }) => [id, played])),
    built: Object.fromEntries(entries.map(({ id, built }) => [id, built])),
  };
}
