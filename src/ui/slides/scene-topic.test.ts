import { expect, test } from 'vitest';
import { PRESETS, playPresetBeats, readScenarioFile } from '#scenario';
import { isAboutMessages, isAboutProgress } from './scene-topic.ts';

function scenesOf(id, language) {
  const playing = playPresetBeats(id, readScenarioFile(PRESETS.find((preset) => preset.id === id).text).file.seed, language);
  for (;;) {
    const { done, value } = playing.next();
    if (done) return value.beats;
  }
}

test.each([
  ['log-replication', true, []],
  ['figure-7', false, [6]],
  ['figure-8', false, []],
  ['log-repair', false, [3, 4, 5]],
  ['unreachable', true, [3, 4]],
])('the scenes of %s have the same topics in both languages', (id, hasMessages, progressScenes) => {
  for (const language of ['en', 'zh']) {
    const scenes = scenesOf(id, language);
    expect(scenes.some(isAboutMessages), language).toBe(hasMessages);
    expect(
      scenes.flatMap((scene, i) => (isAboutProgress(scene) ? [i + 1] : [])),
      language,
    ).toEqual(progressScenes);
  }
});

test('a question counts as part of its scene', () => {
  expect(isAboutProgress({ name: 'Quiz', question: { text: 'What is the next index for node 2?' } })).toBe(true);
  expect(isAboutProgress({ name: 'The next problem' })).toBe(false);
});
