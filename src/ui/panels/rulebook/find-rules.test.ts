import { expect, test } from 'vitest';
import { RULEBOOK } from '#view/rulebook';
import { EN, fetchChinese } from '#view/text';
import { findRules } from './find-rules.ts';

const ZH = await fetchChinese();
const found = (query, text = EN) => findRules(text, query).flatMap(({ entries }) => entries.map(({ rule }) => rule));

test('an empty query keeps every rule, and an unknown one none', () => {
  expect(findRules(EN, ' ')).toBe(RULEBOOK);
  expect(findRules(EN, 'zzz')).toEqual([]);
  expect(findRules(EN, 'no such thing')).toEqual([]);
});

test.each([
  ['mayVote', 'mayVote'],
  ['m31', 'mayAutoLeave'],
  ['14370', 'countedMatch'],
  ['cloudflare quorum', 'mayStayLeader'],
])('“%s” finds only %s', (query, rule) => {
  expect(found(query)).toEqual([rule]);
});

test.each([
  ['Why does Raft need persistence?', 'savedState', EN],
  ['quorom', 'mayStayLeader', EN],
  ['voting twice', 'mayVote', EN],
  ['为什么需要持久化', 'savedState', ZH],
])('“%s” finds %s, and leaves most rules out', (query, rule, text) => {
  expect(found(query, text)).toContain(rule);
  expect(found(query, text).length).toBeLessThan(found('').length / 2);
});
