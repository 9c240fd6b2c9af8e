import { expect, test } from 'vitest';
import { ruleById } from '#scenario';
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
  ['M35', 'mayStayLeader'],
])('“%s” finds only %s', (query, rule) => {
  expect(found(query)).toEqual([rule]);
});

test.each([
  ['Why does Raft need persistence?', 'savedState', EN],
  ['election restriction', 'isUpToDate', EN],
  ['quorom', 'mayStayLeader', EN],
  ['voting twice', 'mayVote', EN],
  ['为什么需要持久化', 'savedState', ZH],
])('“%s” finds %s, and leaves most rules out', (query, rule, text) => {
  expect(found(query, text)).toContain(rule);
  expect(found(query, text).length).toBeLessThan(found('').length / 2);
});

test.each([
  ['isStale', 'lower-term'],
  ['mayVote', 'one-vote'],
  ['isUpToDate', 'election-restriction'],
  ['electionJitter', 'random-timeouts'],
  ['mayStayLeader', 'check-quorum'],
  ['previousMatches', 'consistency-check'],
  ['replaceFrom', 'conflicts-only'],
  ['followerCommit', 'commit-limit'],
  ['mayCommit', 'own-term-commit'],
  ['entersJoint', 'joint-consensus'],
  ['isRepeated', 'serial-numbers'],
  ['mayRead', 'commit-before-read'],
  ['confirmedReads', 'read-index'],
])('%s has the title and the group that Compare gives to %s', (name, id) => {
  const { en, zh, group } = ruleById(id);
  expect([EN, ZH].map(({ rulebook }) => rulebook.rule[name].title)).toEqual([en.title, zh.title]);
  expect(RULEBOOK.find(({ entries }) => entries.some(({ rule }) => rule === name)).group).toBe(group);
});
