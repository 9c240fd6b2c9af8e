import { expect, test } from 'vitest';
import { settledRun } from '#testkit/sim/run';
import { extendTape } from './timeline.ts';

test('the tape has a piece for each term with and without a leader', () => {
  const { world, leader } = settledRun({ firstTimeouts: [150, 290, 290, 290, 290] });
  const tape = world.frames.reduce<ReturnType<typeof extendTape>>((all, frame) => extendTape(all, frame), []);
  expect(tape.map(({ term, leader: lead }) => [term, lead])).toEqual([
    [0, 0],
    [1, 0],
    [1, leader],
  ]);
});
