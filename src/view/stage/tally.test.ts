import { expect, test } from 'vitest';
import { halfRow } from './tally.ts';

test('the slots fill from the left, inside an outline that holds a majority', () => {
  const half = { voters: [1, 2, 3, 4, 5], have: [3, 5], needed: 3 };
  const { dots, goal } = halfRow({ of: 'votes', index: 0, halves: [half], pending: 4, against: [1] }, half, '');
  expect(dots.map(({ id, state }) => `${state} ${id ?? ''}`.trim())).toEqual(['filled 3', 'filled 5', 'pending 4', 'empty', 'struck 1']);
  expect(goal).toEqual({ slots: 3, state: 'open' });
});
