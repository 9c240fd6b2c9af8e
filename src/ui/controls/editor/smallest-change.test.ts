import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { smallestChange } from './smallest-change.ts';

test('applying the change gives the new text', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', '\n') });
  const property = fc.property(text, text, (before, after) => {
    const { from = 0, to = 0, insert = '' } = smallestChange(before, after) ?? {};
    expect(before.slice(0, from) + insert + before.slice(to)).toBe(after);
  });
  await fc.assert(property);
});

test('the common prefix and suffix are left alone', () => {
  expect(smallestChange('crash 1\nheal-all', 'crash 23\nheal-all')).toEqual({ from: 6, to: 7, insert: '23' });
});
