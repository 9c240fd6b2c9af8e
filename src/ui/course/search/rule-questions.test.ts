/** The questions are our own wordings of those that students ask in public forums and issue trackers. */
import { expect, test } from 'vitest';
import { RULE_CATALOGUE } from '#scenario';
import { EN, fetchChinese } from '#view/text';
import { findAnswers } from './answers.ts';

const TEXTS = { en: EN, zh: await fetchChinese() };
const rulesFor = (query, language = 'en') => findAnswers(query, TEXTS[language]).filter(({ item }) => item.kind === 'rule');
const idsFor = (query, language = 'en') => rulesFor(query, language).map(({ item }) => item.id);

test.each([
  ['Why does Raft use randomized timeout values?', 'random-timeouts'],
  ['Why does votedFor have to be persisted?', 'saved-vote'],
  ['Why is currentTerm persistent state?', 'saved-term'],
  ['Why can’t a leader commit entries from previous terms?', 'own-term-commit'],
  ['Why is an entry on a majority not committed in Figure 8?', 'own-term-commit'],
  ['Why does a new leader write an empty entry?', 'no-op'],
  ['Why must an elected leader have all committed entries?', 'election-restriction'],
  ['Why not elect the node with the longest log?', 'last-term'],
  ['Why does a candidate revert to follower when it discovers a newer term?', 'step-down'],
  ['Why reject a request with a stale term?', 'lower-term'],
  ['Why min(leaderCommit, index of last new entry)?', 'commit-limit'],
  ['Why does AppendEntries need prevLogTerm?', 'consistency-check'],
  ['Why shouldn’t a follower always truncate its log?', 'conflicts-only'],
  ['Why does the leader never delete its own entries?', 'append-only'],
  ['Why can’t servers switch directly to the new configuration?', 'joint-consensus'],
  ['Why can’t the leader serve read-only requests from its local state?', 'read-index'],
  ['Why do clients put serial numbers on commands?', 'serial-numbers'],
  ['Why does a rejoining partitioned node disrupt the cluster?', 'pre-vote'],
  ['What if the leader can send heartbeats but cannot receive?', 'check-quorum'],
  ['Why add a non-voting member first?', 'join-as-learner'],
  ['Why an odd number of servers?', 'odd-size'],
  ['Is fsync needed before acknowledging AppendEntries?', 'fsync'],
  ['Why retain the entries following an installed snapshot?', 'snapshot-suffix'],
  ['Why wait for a majority before replying to the client?', 'commit-majority'],
  ['What is TimeoutNow for?', 'leadership-transfer'],
  ['Why does the leader send heartbeats?', 'heartbeat-timer'],
  ['Why keep matchIndex besides nextIndex?', 'match-index'],
  ['Why grant a vote if votedFor is candidateId?', 'repeated-vote'],
  ['How do removed servers disrupt the leader?', 'removed-servers'],
  ['maxinfl', 'inflight-limit'],
])('“%s” finds %s first or second', (question, id) => {
  expect(idsFor(question).slice(0, 2)).toContain(id);
});

test.each([
  ['为什么选举超时要随机？', 'random-timeouts'],
  ['为什么不能提交之前任期的日志', 'own-term-commit'],
  ['votedFor 为什么需要持久化', 'saved-vote'],
])('“%s” finds %s first', (question, id) => {
  expect(idsFor(question, 'zh')[0]).toBe(id);
});

test.each(['en', 'zh'])('each title finds its rule among the first two, in %s', (language) => {
  expect(RULE_CATALOGUE.filter((rule) => !idsFor(rule[language].title, language).slice(0, 2).includes(rule.id))).toEqual([]);
});

test.each([
  ['Why is commitIndex not persistent?', true],
  ['Why persist the commit index? A new leader restores it.', true],
  ['Why is lastApplied volatile?', true],
  ['Can Raft tolerate Byzantine nodes?', true],
  ['Why does votedFor have to be persisted?', false],
  ['Why are the election timeouts randomized?', false],
  ['maxinfl', false],
])('whether “%s” is matched only in part: %s', (question, isPartial) => {
  expect(rulesFor(question).every((match) => match.isPartial)).toBe(isPartial);
});

test('words that no rule has find nothing', () => {
  expect([idsFor('zebra crossing'), idsFor('why?')]).toEqual([[], []]);
});
