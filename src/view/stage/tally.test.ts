import { expect, test } from 'vitest';
import { EN } from '../text/index.ts';
import { halfRow, tallyRows } from './tally.ts';

test('a brief tally states its count, so that the last dot is not read as one', () => {
  const votes = { of: 'votes', index: 0, halves: [{ voters: [1, 2, 3], have: [3], needed: 2 }] };
  expect(tallyRows(votes, 'brief', EN).map(({ text }) => text)).toEqual(['1 vote · majority: 2']);
});

test('the slots fill from the left, inside an outline that holds a majority', () => {
  const half = { voters: [1, 2, 3, 4, 5], have: [3, 5], needed: 3 };
  const { dots, goal } = halfRow({ of: 'votes', index: 0, halves: [half], pending: 4, against: [1] }, half, '');
  expect(dots.map(({ id, state }) => `${state} ${id ?? ''}`.trim())).toEqual(['filled 3', 'filled 5', 'pending 4', 'empty', 'struck 1']);
  expect(goal).toEqual({ slots: 3, state: 'open' });
});
