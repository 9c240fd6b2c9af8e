import { expect, test } from 'vitest';
import { logGeometry } from './geometry.ts';

const content = (columns, rows, more = {}) => ({
  columns,
  rows,
  hasSnapshots: false,
  highestTerm: 8,
  lastIndex: columns,
  commandLetters: 3,
  ...more,
});

test.each([
  ['the page at 1280x720', { width: 998, height: 380 }],
  ['Present at 1280x720, before it is scaled', { width: 599, height: 296 }],
])('seven nodes by 24 entries fit in %s, with every index labelled', (_where, box) => {
  const geometry = logGeometry('main', box, content(24, 7, { highestTerm: 12 }));
  expect(geometry.width).toBeLessThanOrEqual(box.width);
  expect(7 * geometry.row + 40).toBeLessThanOrEqual(box.height);
  expect(geometry).toMatchObject({ showsCommands: false, labelEvery: 1 });
  expect(geometry.stats).toBeGreaterThan(0);
});

test('the twelve columns of Figure 7 fit on a phone', () => {
  expect(logGeometry('main', { width: 390, height: 240 }, content(12, 7)).width).toBeLessThanOrEqual(390);
});

test('as a log grows, its cells lose their commands before the grid scrolls', () => {
  const stages = Array.from({ length: 80 }, (_, i) => logGeometry('main', { width: 900, height: 400 }, content(i + 1, 5))).map(
    ({ showsCommands, width }) => `${showsCommands ? 'commands' : 'terms'}, ${width > 900 ? 'scrolls' : 'whole'}`,
  );
  expect([...new Set(stages)]).toEqual(['commands, whole', 'terms, whole', 'terms, scrolls']);
});

test('a panel shrinks its cells to show a whole log, and shows the last commands of one that cannot fit', () => {
  const box = { width: 410, height: 0 };
  expect(logGeometry('panel', box, content(12, 7)).width).toBeLessThanOrEqual(410);
  expect(logGeometry('panel', box, content(200, 5)).showsCommands).toBe(true);
});

test('long indexes are labelled less often instead of overlapping', () => {
  expect(logGeometry('main', { width: 900, height: 400 }, content(500, 5, { lastIndex: 10_500 }))).toMatchObject({
    column: 14,
    labelEvery: 5,
  });
});

test('cells grow to hold a long command where there is room', () => {
  const long = { commandLetters: 'city=Berlin'.length };
  expect(logGeometry('main', { width: 1000, height: 400 }, content(4, 3, long)).letters).toBeGreaterThanOrEqual(11);
  expect(logGeometry('side', { width: 170, height: 160 }, content(20, 3, long)).letters).toBeGreaterThanOrEqual(11);
});

test('beside the stage the progress columns are shown, on a phone too, but not under the inset', () => {
  const statsAt = (place, width) => logGeometry(place, { width, height: 200 }, content(4, 5)).stats > 0;
  expect([statsAt('panel', 340), statsAt('side', 390), statsAt('side', 290)]).toEqual([true, true, false]);
});
