import { expect, test } from 'vitest';
import { playPresetBeats } from './beats.testkit.ts';
import { presetScenario } from './library.ts';
import type { PresetBeats } from './playable-preset.ts';

function beatsOf(id: string, seed?: number): PresetBeats {
  const pieces = playPresetBeats(id, seed ?? presetScenario(id, undefined)?.seed ?? expect.unreachable(id));
  for (;;) {
    const { done, value } = pieces.next();
    if (done) return value ?? expect.unreachable(id);
  }
}

test('another seed has the beats of the same run, as far as the file’s expectations come true', () => {
  const other = beatsOf('leader-crash', 19);
  expect(other.scenario).toEqual(presetScenario('leader-crash', 19));
  expect(other.beats.map(({ name }) => name)).toEqual(beatsOf('leader-crash').beats.map(({ name }) => name));
  // By luck one of them leads before two seconds are over.
  expect(beatsOf('equal-timeouts', 19).beats.map(({ name }) => name)).toEqual(['Five candidates', 'The next term']);
});

test('what is no preset has no preset', () => {
  expect(playPresetBeats('a lecture', 1).next()).toEqual({ done: true, value: undefined });
});
