import { expect, test } from 'vitest';
import { EN, fetchChinese } from '#view/text';
import { listedScenarios } from '../state/library.ts';
import { everydayWords, find, findAnswers } from './search.ts';

const things = (...names: readonly string[]) => names.map((name) => ({ name, more: '' }));
const names = (found: readonly { readonly name: string }[]) => found.map(({ name }) => name);
const english = everydayWords(EN.top.synonyms);

test('what is called so comes first, then what means the same, then what is said of a thing', () => {
  const all = [...things('Restart', 'Crash', 'Picture'), { name: 'Cluster', more: 'Nodes that crash' }];
  expect(names(find(all, 'crash', english))).toEqual(['Crash', 'Restart', 'Cluster']);
  expect(names(find(all, 'kill', english))).toEqual(['Crash', 'Restart', 'Cluster']);
  expect(names(find(all, '', english))).toEqual(names(all));
  expect(find(all, 'no such thing', english)).toEqual([]);
});

test('every word must fit, but for little ones', () => {
  const all = things('Node 1: Crash', 'Node 2: Crash', 'Node 2: Pause');
  expect(names(find(all, 'how do I kill node 2', english))).toEqual(['Node 2: Crash']);
  expect(names(find(all, 'the', english))).toEqual([]);
});

test('a word is found at its beginning, not in the middle of another', () => {
  expect(names(find(things('Computer', 'Output', 'Put a value'), 'put', english))).toEqual(['Put a value', 'Computer', 'Output']);
  expect(names(find(things('Learner', 'Quorum'), 'ru', english))).toEqual([]);
});

test('Chinese words are found without blanks between them', async () => {
  const chinese = everydayWords((await fetchChinese()).top.synonyms);
  const all = things('节点 1：崩溃', '节点 1：从集群中移除', '增加一个节点');
  expect(names(find(all, '怎么移除节点', chinese))).toEqual(['节点 1：从集群中移除']);
  expect(names(find(all, '杀死', chinese))).toEqual(['节点 1：崩溃']);
});

test.each([
  ['en', 'sharding', 'two-regions'],
  ['en', 'multi-raft', 'machine-gone'],
  ['en', 'RequestVote', 'calm-election'],
  ['en', 'AppendEntries', 'log-replication'],
  ['en', 'InstallSnapshot', 'follower-far-behind'],
  ['en', 'kubernetes', 'etcd-put'],
  ['zh', '分片', 'two-regions'],
  ['zh', 'RequestVote', 'calm-election'],
  ['en', 'flow control', 'flow-control'],
  ['en', 'inflight', 'flow-control'],
  ['en', 'one-way', 'deaf-leader'],
  ['en', 'election restriction', 'paper-figure-9'],
  ['en', 'up-to-date', 'paper-figure-9'],
  ['en', 'state machine', 'log-replication'],
  ['en', 'why need prevote', 'disruptive-returner-prevote'],
  ['en', 'Why is PreVote needed?', 'disruptive-returner-prevote'],
  ['en', 'what happens if the leader crashes?', 'leader-crash'],
  ['zh', '为什么需要PreVote？', 'disruptive-returner-prevote'],
  ['zh', '选举限制', 'paper-figure-9'],
  ['zh', '单向', 'deaf-leader'],
  ['zh', '状态机', 'log-replication'],
])('in %s the scenario list finds “%s”', async (language, typed, id) => {
  const text = language === 'en' ? EN : await fetchChinese();
  const found = findAnswers(listedScenarios(text), typed, everydayWords(text.top.synonyms));
  expect(found.slice(0, 16).map((each) => each.id)).toContain(id);
});
