import { expect, test } from 'vitest';
import { columnFrom, columnOffset, logGeometry } from './geometry.ts';

const content = (columns, rows, more = {}) => ({
  columns,
  rows,
  tags: [
    ['values', 38],
    ['status', 76],
  ],
  highestTerm: 8,
  lastIndex: columns,
  commandLetters: 3,
  ...more,
});

test.each([
  ['the page at 1280x720', { width: 998, height: 380 }],
  ['Present at 1280x720, before it is scaled', { width: 599, height: 296 }],
])('seven nodes by 24 entries fit in %s, with every index labelled', (_where, box) => {
  const geometry = logGeometry('main', box, content(24, 7, { highestTerm: 12, tags: [['status', 76]] }));
  expect(geometry.width).toBeLessThanOrEqual(box.width);
  expect(7 * geometry.row + 40).toBeLessThanOrEqual(box.height);
  expect(geometry).toMatchObject({ showsCommands: false, labelEvery: 1 });
  expect(geometry.stats).toBeGreaterThan(0);
});

test('the twelve columns of Figure 7 fit on a phone', () => {
  expect(logGeometry('main', { width: 390, height: 240 }, content(12, 7, { tags: [['status', 76]] })).width).toBeLessThanOrEqual(390);
  const paper = content(12, 7, { labelLetters: 3, tags: [['status', 76]] });
  expect(logGeometry('main', { width: 390, height: 240 }, paper).width).toBeLessThanOrEqual(390);
});

test('logs that diverge over many indexes are compared by their terms, while they fit', () => {
  const stages = Array.from({ length: 80 }, (_, i) => logGeometry('main', { width: 900, height: 400 }, content(i + 1, 5))).map(
    ({ showsCommands, width }) => `${showsCommands ? 'commands' : 'terms'}, ${width > 900 ? 'scrolls' : 'whole'}`,
  );
  expect([...new Set(stages)]).toEqual(['commands, whole', 'terms, whole', 'commands, scrolls']);
});

test.each([
  ['the panel at 1366x768', 'panel', { width: 422, height: 0 }, 9],
  ['a phone', 'side', { width: 390, height: 170 }, 8],
  ['the Logs view of a phone', 'main', { width: 390, height: 300 }, 7],
  ['the Logs view', 'main', { width: 1076, height: 440 }, 40],
])('in %s, the newest entries keep their commands and the committed prefix is folded', (_where, place, box, fitting) => {
  for (let columns = 2; columns <= 200; columns++) {
    const geometry = logGeometry(place, box, content(columns, 5, { prefixColumns: columns - 2 }));
    expect(geometry).toMatchObject({ showsCommands: true, isOneLine: false });
    expect(geometry.foldedColumns).toBeLessThanOrEqual(columns - 2);
    if (columns <= fitting) expect(geometry.width).toBeLessThanOrEqual(box.width);
    for (const column of [0, 1, columns - 1]) expect(columnFrom(geometry, columnOffset(geometry, column))).toBe(column);
  }
});

test('a short log fills the Logs view', () => {
  const { width, row } = logGeometry('main', { width: 1300, height: 700 }, content(3, 5));
  expect(Math.min(width / 1300, (5 * row) / 700)).toBeGreaterThan(0.9);
});

test('long indexes are labelled less often instead of overlapping', () => {
  expect(logGeometry('main', { width: 900, height: 400 }, content(500, 5, { lastIndex: 10_500 }))).toMatchObject({
    foldedColumn: 18,
    labelEvery: 2,
  });
});

test('cells grow to hold a long command where there is room', () => {
  const long = { commandLetters: 'city=Berlin'.length };
  expect(logGeometry('main', { width: 1000, height: 400 }, content(4, 3, long)).letters).toBeGreaterThanOrEqual(11);
  expect(logGeometry('side', { width: 170, height: 160 }, content(20, 3, long)).letters).toBeGreaterThanOrEqual(11);
});

test('beside the stage the progress state is shown, on a phone too, but not under the inset', () => {
  const statsAt = (place, width) => logGeometry(place, { width, height: 200 }, content(4, 5)).tags.status > 0;
  expect([statsAt('panel', 340), statsAt('side', 390), statsAt('side', 290)]).toEqual([true, true, false]);
});
