/** Steps through the built-in scenarios, in both languages. */
import { describe, expect, test } from 'vitest';
import { PRESETS } from '#scenario';
import { sampleOf } from '#testkit/sample';
import { presetRun } from '#testkit/view/step/presets';
import { linesOf, stepAt, stopsOf } from '#view/step';
import { EN, fetchChinese } from '#view/text';
import { textView } from '#view/text-view';
import { slideLayoutOf } from './slide-layout.ts';

/** Large clusters repeat themselves after this many stops. */
const MAX_STOPS = 60;
const ZH = await fetchChinese();

describe.each(sampleOf(PRESETS, 4).map(({ id }) => id))('%s', (id) => {
  const runs = {};
  const played = (language) => {
    runs[language] ??= presetRun(id, language);
    return runs[language];
  };

  test('→ visits every scene, and ← the same stops', () => {
    for (const { run, scenes, stops } of [played('en'), played('zh')]) {
      expect(stops).toEqual(expect.arrayContaining(scenes.map(({ frame }) => frame)));
      expect(stops.slice(1).map((stop) => stopsOf(run).before(stop))).toEqual(stops.slice(0, -1));
    }
  });

  test('a small group needs at most 25 presses between two scenes', () => {
    const { run, scenes, stops, last } = played('en');
    const isSmall = run.setup().regions.length === 0 && run.frame(last).nodes.length <= 7;
    const presses = scenes.slice(1).map(({ frame }, i) => stops.indexOf(frame) - stops.indexOf(scenes[i].frame));
    expect(
      presses.filter((count) => isSmall && count > 25),
      `${presses}`,
    ).toEqual([]);
  });

  test('the Text view has the sentences of the stage, and a scene its name and note', () => {
    for (const text of [EN, ZH]) {
      const { run, runAt, stops, scenes } = played(text.language);
      const shown = new Set([...scenes.map(({ frame }) => frame), ...sampleOf(stops.slice(0, MAX_STOPS), 5)]);
      for (const step of [...shown].map((stop) => stepAt(runAt(stop), stop))) {
        const lines = linesOf(step.sentences(text));
        const [happened] = textView({ frame: step.frame, step, upcoming: undefined, now: step.frame.time, setup: run.setup(), text });
        expect(happened.lines.slice(0, lines.length).map((line) => line.text)).toEqual(lines);
        expect(JSON.stringify(happened)).not.toMatch(/undefined|NaN|[\uFDD0\uFDD1]/);
        if (step.scene) expect(lines.slice(0, 2)).toEqual([step.scene.name, step.scene.note]);
      }
    }
  });

  test('the layout of its slides does not depend on their words', () => {
    const layouts = (scenes) => scenes.map((scene) => slideLayoutOf(scenes, scene));
    const wordless = layouts(played('en').scenes.map((scene) => ({ ...scene, name: '', note: '' })));
    expect([layouts(played('en').scenes), layouts(played('zh').scenes)]).toEqual([wordless, wordless]);
  });
});
