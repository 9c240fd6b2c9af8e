import { expect, test } from 'vitest';
import { isFolded } from './geometry.ts';
import { logGeometry } from './giving-way.ts';

const [WIDE, NARROW] = [112, 66];
const PHONE = { width: 378, height: 150 };
const BESIDE_LIST = { width: 489, height: 380 };
const LAPTOP = { width: 834, height: 380 };

/** A no-op, followed by short writes. */
const laboratory = (columns, more = {}) => ({
  columns,
  rows: 5,
  tags: { values: 50, state: WIDE },
  highestTerm: 2,
  lastIndex: columns,
  commandLetters: 3,
  firstWrite: 1,
  lesserProgress: [NARROW, undefined],
  ...more,
});
const lengths = Array.from({ length: 80 }, (_, position) => position + 2);
const progressWidths = (box, more) => lengths.map((columns) => logGeometry('main', box, laboratory(columns, more)).tags.state ?? 0);

test.each([PHONE, BESIDE_LIST])('in logs $width wide, none of the latest six writes is folded beside the progress column', (box) => {
  const tags = { values: 50, state: box === PHONE ? NARROW : WIDE };
  const geometries = lengths.map((columns) => ({ columns, ...logGeometry('main', box, laboratory(columns, { tags })) }));
  const withProgress = geometries.filter((geometry) => geometry.tags.state !== undefined);
  expect(withProgress.length).toBeGreaterThan(0);
  expect(withProgress.filter((geometry) => isFolded(geometry, Math.max(1, geometry.columns - 6)))).toEqual([]);
});

test('the progress column first loses its numbers, and then leaves', () => {
  expect([...new Set(progressWidths(BESIDE_LIST))]).toEqual([WIDE + 12, NARROW + 12, 0]);
});

test('while the log grows, the progress column never widens again, whatever the width', () => {
  for (let width = 300; width <= 1_400; width += 11) {
    const widths = progressWidths({ width, height: 380 });
    expect(widths, `${width} wide`).toEqual(widths.toSorted((a, b) => b - a));
  }
});

test('a laptop keeps the progress column in a long run', () => {
  expect(new Set(progressWidths(LAPTOP))).toEqual(new Set([WIDE + 12]));
});

test('the progress column stays where it may not give way, and does not follow the entries that a step names', () => {
  const hasProgress = (more) => logGeometry('main', BESIDE_LIST, laboratory(12, more)).tags.state !== undefined;
  expect([{}, { lesserProgress: [] }, { firstWrite: undefined }].map(hasProgress)).toEqual([false, true, true]);
  expect(progressWidths(BESIDE_LIST, { named: [1], conflicts: [2] }).slice(0, 8)).toEqual(progressWidths(BESIDE_LIST).slice(0, 8));
});

test('a column of members gives way only while it is blank', () => {
  const tags = { values: 50, members: 58, state: NARROW };
  const geometryWith = (hasBlankMembers) => logGeometry('main', PHONE, laboratory(5, { tags, hasBlankMembers }));
  expect(geometryWith(false).tags.members).toBeGreaterThan(0);
  expect(geometryWith(true).tags.members).toBeUndefined();
  expect(isFolded(geometryWith(true), 1)).toBe(false);
});
