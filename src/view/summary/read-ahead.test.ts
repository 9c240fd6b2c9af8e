import { expect, test, vi } from 'vitest';
import { DEFAULT_SETUP, LocalRun } from '#sim';
import { readAhead } from './read-ahead.ts';
import { summarize } from './summary.ts';

test('a long run is read in portions, and a summary then reads only the rest', () => {
  const world = new LocalRun(DEFAULT_SETUP, 1);
  world.runTo(8_100);
  const run = { frame: vi.fn((number) => world.frames[number]), setup: () => DEFAULT_SETUP };
  const hundredsRead = () => Math.round(run.frame.mock.calls.length / 100);
  expect(Array.from(readAhead(run, 8_100), hundredsRead)).toEqual([40, 80]);
  summarize(run, 0, 8_100);
  expect(hundredsRead()).toBe(81);
});
