import { expect, test } from 'vitest';
import { LIMIT, slowFilesAfter, unlistedSlowFiles } from './slow-tests.mjs';

const WORKLOAD = 200;
const file = (limits, isWhole = true) => ({ path: 'a.test.ts', millis: limits * LIMIT * WORKLOAD, isWhole });

test.each([
  ['a new file above the limit is slow', [], file(1.1), true],
  ['a new file below the limit is fast', [], file(0.9), false],
  ['a listed file just below the limit stays slow', ['a.test.ts'], file(0.9), true],
  ['a listed file far below the limit is fast again', ['a.test.ts'], file(0.5), false],
  ['a listed file with skipped tests stays slow', ['a.test.ts'], file(0, false), true],
])('%s', (_, listed, measured, isSlow) => {
  expect(slowFilesAfter(listed, [measured], WORKLOAD)).toEqual(isSlow ? ['a.test.ts'] : []);
});

test('a listed file that did not run stays slow', () => {
  expect(slowFilesAfter(['b.test.ts'], [file(0.1)], WORKLOAD)).toEqual(['b.test.ts']);
});

test('a file is reported only if it is clearly slow for the machine, and not listed', () => {
  const isReported = (listed, measured, workload) => unlistedSlowFiles(listed, [measured], workload).length > 0;
  expect(isReported([], file(2), WORKLOAD)).toBe(true);
  expect(isReported([], file(1.2), WORKLOAD)).toBe(false);
  expect(isReported([], file(2), 2 * WORKLOAD)).toBe(false);
  expect(isReported(['a.test.ts'], file(2), WORKLOAD)).toBe(false);
});
