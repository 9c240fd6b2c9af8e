import { expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { PRESETS, presetScenario, presetStart } from '#scenario';
import { readPlayed } from '../../src/scenario/presets/played.ts';
import { playPresets } from './play-presets.ts';

test('the built table gives every preset the scenario and the first scene that playing its file gives', async () => {
  const [table, options] = [await playPresets(), { program: await fetchProgram() }];
  expect(Object.keys(table)).toEqual(PRESETS.map(({ id }) => id));
  for (const [id, json] of Object.entries(table)) {
    const { scenario, beats } = readPlayed(json);
    // Links compare scenarios by their JSON.
    expect(JSON.stringify(scenario), id).toBe(JSON.stringify(presetScenario(id, undefined, options)));
    expect(beats[0]?.frame, id).toBe(presetStart(scenario, options));
  }
});
