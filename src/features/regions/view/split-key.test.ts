import { expect, test } from 'vitest';
import { canSplitAt, suggestedSplitKey } from './split-key.ts';

test.each([
  ['m', '', 'c', false],
  ['m', '', 'm', false],
  ['m', '', 'ma', true],
  ['', 'm', 'm', false],
  ['', 'm', '', false],
  ['r', 'rm', 'rm', false],
  ['', '', 'c', true],
])('the region from “%s” to “%s”, split at “%s”: %s', (from, to, key, expected) => {
  expect(canSplitAt({ from, to }, key)).toBe(expected);
});

test.each([
  ['', '', 'n'],
  ['', 'm', 'g'],
  ['r', 's', 'rm'],
  ['r', 'rm', 'rg'],
  ['r', 'ra', 'r0'],
  ['', 'a', '0'],
  ['键', '', '键m'],
  ['r', 'r0', ''],
])('the region from “%s” to “%s” suggests “%s”', (from, to, key) => {
  expect(suggestedSplitKey({ from, to })).toBe(key);
});

test('following the suggestions gives only keys that split their region', () => {
  let ranges = [{ from: '', to: '' }];
  for (let round = 0; round < 8; round += 1) {
    ranges = ranges.flatMap((range) => {
      const key = suggestedSplitKey(range);
      expect(key === '' || canSplitAt(range, key), JSON.stringify(range)).toBe(true);
      return key === ''
        ? []
        : [
            { ...range, to: key },
            { ...range, from: key },
          ];
    });
  }
  expect(ranges.length).toBeGreaterThan(100);
});
