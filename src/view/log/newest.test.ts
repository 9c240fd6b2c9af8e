import { expect, test } from 'vitest';
import { settledRun } from '#testkit/sim/run';
import { logAxis } from './columns.ts';
import { columnOffset, isFolded, scrollTarget } from './geometry.ts';
import { logGeometry } from './giving-way.ts';
import { followedColumns, logEnds } from './newest.ts';

const ends = (newest, longest = newest, highest = longest) => ({ newest, longest, highest });

function grid(width, columns, more) {
  const content = { columns, rows: 5, tags: {}, highestTerm: 3, lastIndex: columns, commandLetters: 3, ...more };
  const geometry = logGeometry('main', { width, height: 300 }, content);
  const left = scrollTarget(geometry, width, [...(more.named ?? []), ...followedColumns(more.ends[0], columns)]);
  const all = Array.from({ length: columns }, (_, column) => column);
  const isInSight = (column) =>
    columnOffset(geometry, column) >= left && columnOffset(geometry, column + 1) <= left + width - geometry.names;
  return { inSight: all.filter(isInSight), whole: all.filter((column) => !isFolded(geometry, column)), scrolls: geometry.width > width };
}

test('the newest entry is that of the running nodes, or of the longest log if none runs', () => {
  const { world, leader } = settledRun({ voters: 3 }, 3);
  const others = [1, 2, 3].filter((id) => id !== leader);
  world.act({ type: 'partition', groups: [[leader], others] });
  for (const value of 'abc') world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value } });
  for (const until = world.head.time + 20_000; world.head.time < until;) world.step();
  const endsNow = () => logEnds(logAxis(world.head, 9), world.head, 9);
  expect(endsNow()).toEqual(ends(3, 3, 8));
  world.act({ type: 'crash', node: leader });
  expect(endsNow()).toEqual(ends(0, 3, 8));
  for (const node of others) world.act({ type: 'crash', node });
  expect(endsNow()).toEqual(ends(3, 3, 8));
});

test.each([
  ['a longer compared run', [ends(12), ends(79)]],
  ['a stopped node’s long tail', [ends(12, 79)]],
  ['the columns of lost entries', [ends(12, 12, 79)]],
])('beside %s, the newest entry and those before it are in sight and whole', (_name, both) => {
  const { inSight, whole, scrolls } = grid(380, 80, { ends: both });
  expect(scrolls).toBe(true);
  expect(inSight).toEqual(expect.arrayContaining([9, 10, 11, 12]));
  expect(whole).toEqual(expect.arrayContaining([11, 12]));
});

test('a crashed leader’s short tail stays in sight beside the newest entry', () => {
  expect(grid(380, 80, { ends: [ends(76, 79)] }).inSight).toEqual(expect.arrayContaining([76, 79]));
});

test('an entry that the step names comes before the newest one', () => {
  expect(grid(380, 80, { ends: [ends(60, 79)], named: [3] }).inSight).toContain(3);
});

test('compared logs that fit keep the same columns whole', () => {
  const [shorter, longer] = [ends(5), ends(9)];
  const first = grid(380, 10, { ends: [shorter, longer], named: [9, 2] });
  expect(first).toMatchObject({ scrolls: false, whole: expect.arrayContaining([2, 5, 9]) });
  expect(first.whole.length).toBeLessThan(10);
  expect(grid(380, 10, { ends: [longer, shorter], named: [9, 2] })).toEqual(first);
});

test('the only whole column is not one that is empty in this run', () => {
  expect(grid(160, 5, { ends: [ends(3), ends(4)], named: [4], prefersWhole: true }).whole).toEqual([3]);
});
