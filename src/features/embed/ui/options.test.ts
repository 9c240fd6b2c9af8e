import { expect, test } from 'vitest';
import { embedOptions } from './options.ts';

test.each([
  ['from=abc', 'from', '0–200000'],
  ['to=200001', 'to', '0–200000'],
  ['from=50&to=40', 'to', '50–200000'],
  ['views=no', 'views', 'on', 'off'],
])('%s is left out, and named with the values that it can have', (query, name, ...allowed) => {
  const { rejected, range, hasViews } = embedOptions(`?embed=1&${query}`);
  expect(rejected).toMatchObject([{ name, allowed }]);
  expect([range.to, hasViews]).toEqual([undefined, true]);
});
