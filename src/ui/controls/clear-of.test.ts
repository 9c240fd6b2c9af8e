import { expect, test } from 'vitest';
import { topClearOf } from './clear-of.ts';

const POPUP = { x: 0, y: 100, width: 200, height: 50 };
const box = (y, height = 40, x = 50) => ({ x, y, width: 40, height });

test.each([
  ['stays if the obstacle is beside it', [box(100, 40, 200)], 100],
  ['moves to the nearer side of an obstacle', [box(130)], 72],
  ['does not move onto another obstacle', [box(80), box(158, 20)], 22],
  ['does not leave the window', [box(40, 200)], 248],
  ['stays if no place is clear', [box(0, 400)], 100],
])('a popup %s', (_name, obstacles, top) => {
  expect(topClearOf(POPUP, obstacles, 400, 8)).toBe(top);
});

test('a popup leaves its boundary only if no place in it is clear', () => {
  expect(topClearOf(POPUP, [box(130)], 400, 8, box(90, 300))).toBe(178);
  expect(topClearOf(POPUP, [box(130)], 400, 8, box(90, 100))).toBe(72);
});
