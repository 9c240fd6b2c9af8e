import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LIMITS, LONG_TESTS_FILE, LONG_UNIT_FILES, longTests } from './long-tests.mjs';

const unitFile = (path, limits) => ({ path, millis: limits * LIMITS.unitFile });
const endToEnd = (title, limits, tags = [], file = 'a.spec.ts') => ({ file, titles: [title], tags, millis: limits * LIMITS.endToEndTest });
const listed = (slowFiles, endToEndTests) => longTests({ workload: 1, slowFiles, endToEndTests });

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

test('the list names only files that exist', () => {
  const specs = readFileSync(LONG_TESTS_FILE, 'utf8').match(/^\S+\.spec\.ts/gm) ?? [];
  expect([...LONG_UNIT_FILES, ...specs.map((spec) => `e2e/${spec}`)].filter((path) => !existsSync(path))).toEqual([]);
});
