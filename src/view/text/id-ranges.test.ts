import { expect, test } from 'vitest';
import { idRanges } from './id-ranges.ts';

test.each([
  [[1, 2, 3, 4], '1 2 3 4'],
  [[1, 2, 3, 4, 5, 6, 7, 8], '1–8'],
  [[1, 2, 4, 6, 7, 8, 9, 12], '1 2 4 6–9 12'],
])('%j is written as %s', (ids, written) => {
  expect(idRanges(ids).join(' ')).toBe(written);
});
