import { expect, test } from 'vitest';
import { openCompared } from './comparison.testkit.ts';
import { freeMagnification, magnification, storyLayout } from './story-layout.ts';

async function layoutOf(address) {
  const { comparison } = await openCompared({ fragment: `#rule-${address}` });
  const { rule, story, storyRuns } = comparison.store.getState().runs;
  return storyLayout(rule, story, storyRuns);
}

test.each([
  ['one-vote', 0],
  ['majority', 0],
  ['no-op', 2],
  ['serial-numbers', 5],
  ['election-restriction?step=3&versus=change+vote-for-any-log', 1],
])('the logs of %s have %i columns', async (address, columns) => {
  expect((await layoutOf(address)).columns).toBe(columns);
});

test('a picture grows with its box, less so with longer logs, and never shrinks', async () => {
  const [short, long] = await Promise.all([layoutOf('election-restriction'), layoutOf('serial-numbers')]);
  const halfOfLaptop = { width: 683, height: 410 };
  expect(magnification(short, halfOfLaptop)).toBe(1.5);
  expect(magnification(long, halfOfLaptop) * long.size.width).toBeCloseTo(halfOfLaptop.width);
  expect(magnification(long, { width: 390, height: 300 })).toBe(1);
});

test.each(['election-restriction', 'pre-vote'])('on a narrow projector, %s has the labels of any slide', async (id) => {
  expect(magnification(await layoutOf(id), { width: 512, height: 440 }, 20 / 12)).toBe(20 / 12);
});

test('a slide enlarges a comparison without a story only while its rows fit', () => {
  const halfOfProjector = { width: 500, height: 380 };
  expect(freeMagnification(5, halfOfProjector, 1.6)).toBeGreaterThan(1.1);
  expect(freeMagnification(9, halfOfProjector, 1.6)).toBe(1);
});
