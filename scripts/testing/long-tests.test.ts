import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LIMITS, LISTED, longTestPatterns, longTestsAfter, longUnitFiles } from './long-tests.mjs';

const unitFile = (path, limits) => ({ path, millis: limits * LIMITS.unitFile });
const endToEnd = (title, limits, tags = [], file = 'a.spec.ts') => ({ file, titles: [title], tags, millis: limits * LIMITS.endToEndTest });
const listed = (slowFiles, endToEndTests, before = []) => longTestsAfter(before, { workload: 1, slowFiles, endToEndTests });

test('only tests above their limit leave CI', () => {
  const files = [unitFile('a.test.ts', 0.9), unitFile('b.test.ts', 1.1)];
  expect(listed(files, [endToEnd('short', 0.9), endToEnd('long', 1.1)])).toEqual(['b.test.ts', 'a.spec.ts › long']);
});

test('released formats, pinned runs, guides and tagged tests stay, however long they take', () => {
  const files = [unitFile('src/proof/pinned.test.ts', 9), unitFile('src/wal/check/golden.test.ts', 9)];
  const released = ['one', 'two'].map((title) => endToEnd(title, 9, [], 'storage/releases.spec.ts'));
  expect(listed(files, [endToEnd('guide', 9, ['guide-lab']), endToEnd('fit', 9, ['ci']), ...released])).toEqual([]);
});

test('a file of long end-to-end tests keeps its shortest', () => {
  expect(listed([], [endToEnd('longer', 3), endToEnd('long', 2)])).toEqual(['a.spec.ts › longer']);
});

test('a listed test stays listed until a run measures it as short', () => {
  const before = ['a.test.ts', 'b.test.ts', 'a.spec.ts › not run', 'a.spec.ts › short'];
  expect(listed([unitFile('a.test.ts', 0.9)], [endToEnd('short', 0.9)], before)).toEqual(['b.test.ts', 'a.spec.ts › not run']);
});

test('a test does not leave CI by failing slowly', () => {
  const failed = (result) => ({ ...result, hasFailed: true });
  expect(listed([failed(unitFile('a.test.ts', 9))], [endToEnd('short', 0.9), failed(endToEnd('timed out', 9))])).toEqual([]);
});

test('an outdated list leaves out no required unit test file', () => {
  expect(longUnitFiles(['a.test.ts', 'src/session/session.test.ts', 'a.spec.ts › long'])).toEqual(['a.test.ts']);
});

test.each([
  [' chromium a.spec.ts phone a tap (long)', true],
  [' windows a.spec.ts phone @windows a tap (long) @cinema', true],
  [' chromium a.spec.ts phone a tap (long) and a drag', false],
  [' chromium b/a.spec.ts phone a tap (long)', false],
  [' chromium a.spec.ts phone a tap (long) @ci', false],
  [' chromium a.spec.ts phone @guide-lab a tap (long)', false],
  [' chromium smoke/b.spec.ts long', false],
])('the end-to-end test "%s" is left out: %s', (title, isLeftOut) => {
  const patterns = longTestPatterns(['a.spec.ts › phone › a tap (long)', 'smoke/b.spec.ts › long']);
  expect(patterns.some((pattern) => pattern.test(title))).toBe(isLeftOut);
});

test('the list names only files that exist', () => {
  const paths = LISTED.map((line) => (line.includes(' › ') ? `e2e/${line.split(' › ')[0]}` : line));
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});
