import { expect, test } from 'vitest';
import { EN } from '../text/index.ts';
import { tallyRows } from './tally.ts';

test('a brief tally states its count, so that the last dot is not read as one', () => {
  const votes = { of: 'votes', index: 0, halves: [{ voters: [1, 2, 3], have: [3], needed: 2 }] };
  expect(tallyRows(votes, 'brief', EN).map(({ text }) => text)).toEqual(['1 vote · majority: 2']);
});
