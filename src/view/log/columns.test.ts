import { expect, test } from 'vitest';
import { commonPrefixEnd } from './columns.ts';

const node = (terms, commit) => ({
  commit,
  log: { snapshot: { index: 0, term: 0 }, length: terms.length, buffer: terms.map((term, i) => ({ term, index: i + 1 })) },
});

test.each([
  ['ends at the highest commit index', node([1, 1, 2, 2], 1), 3],
  ['is not shortened by a log that is only behind', node([1], 1), 3],
  ['ends before an entry that will be overwritten', node([1, 1, 1, 1], 2), 2],
])('the common committed prefix %s', (_rule, follower, end) => {
  expect(commonPrefixEnd({ nodes: [follower, node([1, 1, 2, 2], 3)] })).toBe(end);
});
