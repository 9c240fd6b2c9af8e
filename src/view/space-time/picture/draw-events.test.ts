import { expect, test } from 'vitest';
import { randomRun } from '../../summary/random-run.testkit.ts';
import { EN } from '../../text/en.ts';
import { diagramOf, gridOf, gridShape, layOut, pictureOf } from '../index.ts';
import { lossWords } from './sizes.ts';

test.each(['natural', 'tightest'])(
  'in %s diagrams of random runs, no note stands directly above or below another event’s entries',
  (density) => {
    const notes = Object.values(EN.spaceTime.note);
    let checked = 0;
    for (let seed = 1; seed <= 40; seed += 1) {
      const { run, world } = randomRun(seed);
      const diagram = diagramOf(run, 0, world.head.number, EN);
      const grid = gridOf({ ...gridShape(diagram, 'order', false), room: 500 });
      const { events, labels } = pictureOf(layOut(diagram, grid, EN, { axis: 'order', density, stretch: 1 }));
      const entries = events.filter(({ subject }) => subject.marks.some(({ type }) => type === 'cell'));
      for (const { word, x, y } of labels.filter(({ word }) => notes.includes(word))) {
        const touched = entries.filter(({ box }) => x > box.x && x < box.x + box.width && y > box.y - 6 && y < box.y + box.height + 14);
        for (const { subject } of touched) expect(subject.note?.text, `seed ${seed}, step ${subject.step}`).toBe(word);
        checked += touched.length;
      }
    }
    expect(checked).toBeGreaterThan(20);
  },
);

test('a lost message names its receivers, unless its cross stands directly before the only one', () => {
  const lanes = { own: [1, 2, 3], shared: [4, 5] };
  const words = (from, receivers, isImmediate) =>
    lossWords(lanes, { flights: receivers.map((to) => ({ message: { from, to } })) }, { isImmediate }, EN);
  expect([words(1, [3], false), words(2, [3], true), words(2, [1], true)]).toEqual(['', '', '']);
  expect([words(1, [3], true), words(1, [2, 3], true), words(3, [4], false)]).toEqual(['to 3', 'to 2 3', 'to 4']);
});
