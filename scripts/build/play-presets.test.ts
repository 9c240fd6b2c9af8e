import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { BuiltPreset, PRESETS, PresetSource, presetScenario, presetStart } from '#scenario';
import { readPlayed } from '../../src/scenario/presets/played.ts';
import { playPresets } from './play-presets.ts';

const [{ played, built }, options] = [await playPresets(), { program: await fetchProgram() }];

test('the built table gives every preset the scenario and the first scene that playing its file gives', () => {
  expect(Object.keys(played)).toEqual(PRESETS.map(({ id }) => id));
  for (const [id, json] of Object.entries(played)) {
    const { scenario, beats } = readPlayed(json);
    // Links compare scenarios by their JSON.
    expect(JSON.stringify(scenario), id).toBe(JSON.stringify(presetScenario(id, undefined, options)));
    expect(beats[0]?.frame, id).toBe(presetStart(scenario, options));
  }
});

test('without reading its file, a built preset answers as one that reads it', () => {
  const answersOf = (preset) => {
    const { title, summary, seed, cluster, view, versus, zh } = preset.head();
    const scenario = preset.scenario(undefined, options);
    const scenes = ['en', 'zh'].map((language) => preset.playBeats(seed, language, options).next().value.beats);
    const head = { title, summary, seed, cluster, view, versus, zh };
    return { head, scenario: JSON.stringify(scenario), start: preset.start(scenario, options), scenes, words: preset.words('zh') };
  };
  expect(Object.keys(built)).toEqual(Object.keys(played));
  for (const [id, json] of Object.entries(built)) {
    const text = readFileSync(`src/scenario/presets/${id}.raft`, 'utf8');
    expect(answersOf(new BuiltPreset(text, json)), id).toEqual(answersOf(new PresetSource(id, text, played[id])));
  }
});
