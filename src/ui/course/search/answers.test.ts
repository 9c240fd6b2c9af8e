import { expect, test } from 'vitest';
import { EN, fetchChinese } from '#view/text';

import { findAnswersTo, fullAnswersTo } from './answers.ts';

const ZH = await fetchChinese();

test.each([
  ['votes once', 'rule one-vote', EN],
  ['clock skew', 'scenario lease-drift', EN],
  ['commit index persistent', 'section persistence', EN],
  ['时钟 租约', 'scenario lease-drift', ZH],
  ['只投一票', 'rule one-vote', ZH],
])('“%s” finds the %s among its first three answers', (query, expected, text) => {
  const found = fullAnswersTo(query, text).map(({ kind, id }) => `${kind} ${id}`);
  expect(found.slice(0, 3), found.join()).toContain(expected);
});

test('a false belief finds a misconception', () => {
  expect(fullAnswersTo('the longest log wins', EN).map(({ kind }) => kind)).toContain('misconception');
});

test.each(['leader of the penguin colony orchestra', 'no such thing'])('“%s” has only partial answers', (query) => {
  expect([findAnswersTo(query, EN).isPartial, fullAnswersTo(query, EN)]).toEqual([true, []]);
});
