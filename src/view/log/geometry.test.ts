import { expect, test } from 'vitest';
import {
  columnFrom,
  columnOffset,
  fitsUnderLost,
  hasFoot,
  heightOfWholeLogs,
  isFolded,
  scrollTarget,
  widthOfWholeLogs,
} from './geometry.ts';
import { logGeometry } from './giving-way.ts';

const content = (columns, rows, more = {}) => ({
  columns,
  rows,
  tags: { values: 50, state: 74 },
  highestTerm: 8,
  lastIndex: columns,
  commandLetters: 3,
  ...more,
});

test.each([
  ['the page at 1280x720', { width: 998, height: 380 }],
  ['Present at 1280x720, before it is scaled', { width: 599, height: 296 }],
])('seven nodes by 24 entries fit in %s, with every index labelled', (_where, box) => {
  const geometry = logGeometry('main', box, content(24, 7, { highestTerm: 12, isGiven: true, tags: { state: 74 } }));
  expect(geometry.width).toBeLessThanOrEqual(box.width);
  expect(7 * geometry.row + 40).toBeLessThanOrEqual(box.height);
  expect(geometry).toMatchObject({ showsCommands: false, labelEvery: 1 });
  expect(geometry.stats).toBeGreaterThan(0);
});

test.each([3, 11])('at its unfolded width, a long log of commands with %i letters is whole and has no empty column', (commandLetters) => {
  const long = content(812, 5, { commandLetters });
  const width = logGeometry('main', { width: 1e9, height: 460 }, long).unfoldedWidth;
  expect(logGeometry('main', { width, height: 460 }, long)).toMatchObject({ width, foldedColumns: 0, emptySlots: 0, showsCommands: true });
  expect(logGeometry('main', { width: width - 1, height: 460 }, long).foldedColumns).toBeGreaterThan(0);
});

test('the twelve columns of Figure 7 fit on a phone', () => {
  expect(
    logGeometry('main', { width: 390, height: 240 }, content(12, 7, { isGiven: true, tags: { state: 74 } })).width,
  ).toBeLessThanOrEqual(390);
  const paper = content(12, 7, { labelLetters: 3, isGiven: true, tags: { state: 74 } });
  expect(logGeometry('main', { width: 390, height: 240 }, paper).width).toBeLessThanOrEqual(390);
});

test('long given logs are compared by their terms, while they fit', () => {
  const stages = Array.from({ length: 80 }, (_, i) =>
    logGeometry('main', { width: 900, height: 400 }, content(i + 1, 5, { isGiven: true })),
  ).map(({ showsCommands, width }) => `${showsCommands ? 'commands' : 'terms'}, ${width > 900 ? 'scrolls' : 'whole'}`);
  expect([...new Set(stages)]).toEqual(['commands, whole', 'terms, whole', 'commands, scrolls']);
});

test.each([
  ['a laptop', 'main', { width: 610, height: 480 }, 17],
  ['a phone', 'main', { width: 390, height: 330 }, 8],
  ['a wide screen', 'main', { width: 1076, height: 440 }, 40],
])('in %s, the newest entries keep their commands and the oldest are folded', (_where, place, box, fitting) => {
  for (let columns = 2; columns <= 200; columns++) {
    const geometry = logGeometry(place, box, content(columns, 5));
    expect(geometry).toMatchObject({ showsCommands: true, isOneLine: false });
    expect(geometry.foldedColumns).toBeLessThanOrEqual(columns - 2);
    if (columns <= fitting) expect(geometry.width).toBeLessThanOrEqual(box.width);
    for (const column of [0, 1, columns - 1]) expect(columnFrom(geometry, columnOffset(geometry, column))).toBe(column);
  }
});

test.each([3, 5, 7])('%i rows and the tally fit into the least height of the logs', (rows) => {
  const height = heightOfWholeLogs(rows);
  const { row, cell, tallyHeight } = logGeometry('main', { width: 390, height }, content(30, rows));
  expect(20 + rows * row + tallyHeight).toBeLessThanOrEqual(height);
  expect(cell).toBeGreaterThanOrEqual(14);
});

test('a short log fills its box', () => {
  const { width, row, tallyHeight } = logGeometry('main', { width: 1300, height: 700 }, content(3, 5));
  expect(Math.min(width / 1300, (5 * row + tallyHeight) / 700)).toBeGreaterThan(0.9);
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
  expect(logGeometry('side', { width: 220, height: 160 }, content(20, 3, long)).letters).toBeGreaterThanOrEqual(11);
});

test('the progress state has a column on a phone, but not under the inset', () => {
  const hasState = (place, width) => logGeometry(place, { width, height: 200 }, content(4, 5)).tags.state > 0;
  expect([hasState('main', 390), hasState('side', 290)]).toEqual([true, false]);
});

test('columns keep their width while the log grows into its empty slots', () => {
  const sizes = [0, 1, 2, 3, 4].map((columns) => logGeometry('main', { width: 610, height: 480 }, content(columns, 5)));
  expect(sizes.map(({ emptySlots }) => emptySlots)).toEqual([5, 4, 3, 2, 1]);
  expect(new Set(sizes.map(({ column, row }) => `${column} ${row}`)).size).toBe(1);
});

test('the numbers on a slide take only empty slots', () => {
  const measured = (columns, numbers) => logGeometry('main', { width: 460, height: 300 }, content(columns, 5, { numbers }));
  expect(measured(2, 'spare')).toMatchObject({ column: measured(2).column, numbers: ['commit', 'next', 'match'] });
  expect(measured(5, 'spare')).toEqual(measured(5));
});

test.each([
  [610, 220],
  [280, 320],
  [390, 180],
  [220, 200],
])('a box of %i by %i shows five rows, the values and any marked entry of 200', (width, height) => {
  const geometry = logGeometry('main', { width, height }, content(200, 5, { commandLetters: 5 }));
  expect(geometry.tags.values).toBeGreaterThan(50);
  expect(20 + 5 * geometry.row + geometry.tallyHeight).toBeLessThanOrEqual(height);
  for (let column = 0; column < 200; column++) {
    const left = scrollTarget(geometry, width, [column, 0]);
    expect(columnOffset(geometry, column)).toBeGreaterThanOrEqual(left);
    expect(columnOffset(geometry, column + 1) - left).toBeLessThanOrEqual(width - geometry.names - geometry.stats);
  }
});

test('the last entry stays in sight where it is wider than the free room', () => {
  const content = { columns: 9, rows: 3, tags: { values: 90 }, highestTerm: 2, lastIndex: 9, commandLetters: 11 };
  const geometry = logGeometry('side', { width: 170, height: 160 }, content);
  expect(geometry.width - 170).toBe(8 * geometry.foldedColumn);
});

test.each([5, 12, 18, 24, 30])('in the view of the logs, %i columns lose their tags before any is hidden', (columns) => {
  const logs = content(columns, 7, { highestTerm: 12, commandLetters: 5, tags: { values: 50, members: 58, state: 74 } });
  for (let width = widthOfWholeLogs(columns); width < 900; width += 7) {
    const geometry = logGeometry('main', { width, height: 275 }, { ...logs, showsEveryEntry: true });
    expect(geometry.width).toBeLessThanOrEqual(width);
  }
});

const wholeColumns = (geometry, columns) => Array.from({ length: columns }, (_, i) => i).filter((column) => !isFolded(geometry, column));
const LAPTOP = { width: 586, height: 480 };

test.each([
  ['the newest', {}, [7, 8, 9, 10, 11]],
  ['a named one in place of the oldest of them', { named: [2] }, [2, 8, 9, 10, 11]],
  ['conflicting ones before newer ones', { conflicts: [3, 4] }, [3, 4, 9, 10, 11]],
  ['a named one before conflicting ones', { named: [0], conflicts: [3, 4, 5, 6, 7] }, [0, 3, 4, 5, 11]],
])('of twelve columns, five stay whole: %s', (_which, more, whole) => {
  const geometry = logGeometry('main', LAPTOP, content(12, 5, more));
  expect(wholeColumns(geometry, 12)).toEqual(whole);
  expect(geometry.width).toBe(LAPTOP.width);
  for (let column = 0; column <= 12; column++) expect(columnFrom(geometry, columnOffset(geometry, column))).toBe(column);
});

test('naming a column that is whole moves nothing', () => {
  expect(logGeometry('main', LAPTOP, content(12, 5, { named: [8] }))).toEqual(logGeometry('main', LAPTOP, content(12, 5)));
});

test.each([170, 200, 230, 330])('in a slide’s logs of %i pixels, the values give way before a named entry is folded', (width) => {
  const logs = content(4, 5, { prefersWhole: true, commandLetters: 5, tags: { values: 50 }, named: [1] });
  const geometry = logGeometry('main', { width, height: 240 }, logs);
  expect(geometry).toMatchObject({ showsCommands: true, width });
  expect(isFolded(geometry, 1)).toBe(false);
});

test.each([170, 186])('in a comparison’s logs of %i pixels, the named entry keeps its command', (width) => {
  const logs = content(3, 5, { showsEveryEntry: true, isGiven: true, commandLetters: 3, tags: { values: 50 }, named: [1] });
  const geometry = logGeometry('main', { width, height: 205 }, logs);
  expect(geometry).toMatchObject({ showsCommands: true, width });
  expect(isFolded(geometry, 1)).toBe(false);
});

test.each([
  ['x=3', 0, true],
  ['no-op', 0, false],
  ['空操作', 0, false],
  ['no-op', 14, true],
])('in a narrow column, %s with a lane of %i fits under a lost entry: %s', (command, lane, fits) => {
  expect(fitsUnderLost({ row: 32 + lane, lane, column: 48, isOneLine: false }, command)).toBe(fits);
});

test('tall rows keep their height when the logs begin to scroll', () => {
  const box = { width: 560, height: 440 };
  const [short, long] = [5, 80].map((columns) => logGeometry('main', box, content(columns, 5)));
  expect([short.width > box.width, long.width > box.width]).toEqual([false, true]);
  expect([long.row, long.tallyHeight]).toEqual([short.row, short.tallyHeight]);
});

test.each([
  [390, ['values', 'state']],
  [300, ['state']],
  [200, ['values']],
])('in %i pixels, a step about progress has the columns %j', (width, columns) => {
  const { tags } = logGeometry('main', { width, height: 200 }, content(4, 5, { prefersProgress: true }));
  expect(Object.keys(tags)).toEqual(columns);
});

test('beside the heads on a phone, the progress replaces the values and the named entry keeps its command', () => {
  const more = { hasHeads: true, prefersWhole: true, prefersProgress: true, named: [2], tags: { values: 36, state: 46 } };
  const geometry = logGeometry('main', { width: 172, height: 400 }, content(3, 9, more));
  expect(Object.keys(geometry.tags)).toEqual(['state']);
  expect([geometry.width, geometry.showsCommands, isFolded(geometry, 2)]).toEqual([172, true, false]);
});

test.each([
  [[], [0, 2]],
  [[2], [0, 1]],
])('no-ops are folded before older commands: with %j named, the columns %j are folded', (named, folded) => {
  const geometry = logGeometry('main', { width: 190, height: 300 }, content(5, 3, { hasHeads: true, tags: {}, noOps: [0, 2], named }));
  expect([0, 1, 2, 3, 4].filter((column) => isFolded(geometry, column))).toEqual(folded);
});

test('logs whose final length is known keep no room for further entries', () => {
  const sizes = [0, 1, 2].map((columns) => logGeometry('main', { width: 610, height: 480 }, content(columns, 3, { finalColumns: 2 })));
  expect(sizes.map(({ emptySlots }) => emptySlots)).toEqual([2, 1, 0]);
  expect(new Set(sizes.map(({ column }) => column)).size).toBe(1);
});

test('cells stop growing at about the size of a node, except on a slide', () => {
  const box = { width: 1000, height: 700 };
  expect(logGeometry('main', box, content(3, 3))).toMatchObject({ column: 66, cell: 50, spellsTerms: true });
  expect(logGeometry('main', box, content(3, 3, { isSlide: true })).cell).toBeGreaterThan(90);
});

test.each([
  ['a laptop', { width: 670, height: 510 }, true],
  ['a phone', { width: 370, height: 160 }, false],
])('the key and the labels of match and next have room on %s: %j, %s', (_where, box, hasRoom) => {
  const geometry = logGeometry('main', box, content(3, 5));
  expect([geometry.keyHeight > 0, hasFoot(geometry)]).toEqual([hasRoom, hasRoom]);
  expect(20 + 5 * geometry.row + geometry.tallyHeight + geometry.keyHeight).toBeLessThanOrEqual(box.height);
});

test('the cells of a slide without a ring do not stretch into bars', () => {
  const { column, cell } = logGeometry('main', { width: 768, height: 330 }, content(3, 5, { isSlide: true, tags: {} }));
  expect(column / cell).toBeLessThan(2.5);
});

test('without a ring, low rows get a column that holds both sets of voters on one line', () => {
  const logs = content(2, 5, { tags: { members: 58 }, namesLeaders: true });
  expect([140, 180].map((height) => logGeometry('main', { width: 350, height }, logs).tags.members)).toEqual([132, 66]);
});

test('a spare column of tags gives way only to a log that would scroll', () => {
  const more = { tags: { values: 50, members: 78 }, spareTags: ['members'] };
  const hasMembers = (columns) => 'members' in logGeometry('main', { width: 660, height: 400 }, content(columns, 5, more)).tags;
  expect([6, 60].map(hasMembers)).toEqual([true, false]);
});

test('in cramped logs, the values make room for a second named entry', () => {
  const more = { tags: { values: 36 }, spareTags: ['values'], hasHeads: true, prefersWhole: true, named: [5, 4] };
  const geometry = logGeometry('main', { width: 130, height: 400 }, content(6, 7, more));
  expect([geometry.showsCommands, isFolded(geometry, 4), isFolded(geometry, 5)]).toEqual([true, false, false]);
  expect(scrollTarget(geometry, 130, more.named)).toBeLessThanOrEqual(columnOffset(geometry, 4));
});
