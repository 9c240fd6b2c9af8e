import { expect, test } from 'vitest';
import { readNumber } from './read-number.ts';

const POINTS = { least: 1, most: 100 };
const LATENCY = { most: 10_000, decimals: 3, unit: 'ms' };
const LOSS = { most: 100, decimals: 1, unit: '%' };

test.each([
  [' 25 ', POINTS, 25],
  ['２５', POINTS, 25],
  ['0,5', LATENCY, 0.5],
  ['0。5', LATENCY, 0.5],
  ['.125', LATENCY, 0.125],
  ['200ms', LATENCY, 200],
  ['50 %', LOSS, 50],
])('reads “%s”', (text, range, number) => {
  expect(readNumber(text, range)).toBe(number);
});

test.each([
  ['2.5', POINTS],
  ['2,5', POINTS],
  ['1.000', POINTS],
  ['0', POINTS],
  ['101', POINTS],
  ['1e1', POINTS],
  ['0x10', POINTS],
  ['1 0', POINTS],
  ['', LATENCY],
  ['.', LATENCY],
  ['ms', LATENCY],
  ['-5', LATENCY],
  ['2s', LATENCY],
  ['1,000', LATENCY],
  ['0.05', LOSS],
  ['5ms', LOSS],
])('refuses “%s”', (text, range) => {
  expect(readNumber(text, range)).toBeUndefined();
});
