import { expect, test } from 'vitest';
import { EN } from '../../text/en.ts';
import { describeOutcome } from '../index.ts';
import { crash, led, partition } from '../range/staging.testkit.ts';

function gistAtOutcome(run) {
  const { gist } = describeOutcome(run.run, run.settle(), EN);
  return { text: gist.text.text, isUrgent: gist.isUrgent };
}

test('after a write, the sentence says what became of it', () => {
  expect(gistAtOutcome(led({}).write('7'))).toEqual({ text: 'put x=7: Committed by node 1, and acknowledged.', isUrgent: false });
});

test('after a crash and a restart of the leader, the sentence names both leaders', () => {
  const run = led({}).give(crash(1)).wait(1_200_000).give({ type: 'restart', node: 1 });
  expect(gistAtOutcome(run).text).toMatch(/^Leaders: Node 1 \(term 1, crashed\), then node \d/);
});

test('in a cluster that needs a repair, the sentence explains its state', () => {
  expect(gistAtOutcome(led({}).give(partition([1, 2], [3, 4, 5]))).text).toContain('Node 1 is a stale leader');
});

test('a discarded write stays in sight when the headline is about a later one', () => {
  const run = led({}).give(partition([1, 2], [3, 4, 5]));
  run.write('7', 1).wait(1_200_000).give({ type: 'heal-all' }).wait(1_200_000).write('8');
  expect(gistAtOutcome(run)).toEqual({ text: expect.stringMatching(/^put x=7: .*[Dd]iscarded/), isUrgent: true });
});

test('a violation comes before the state of the cluster', () => {
  const run = led({ brokenRules: ['M24'] })
    .write('7')
    .wait(100_000)
    .give(partition([1, 2], [3, 4, 5]))
    .wait(800_000)
    .write('8', 3)
    .wait(100_000);
  run.give({ type: 'request', node: 1, op: { type: 'get', key: 'x' } });
  expect(gistAtOutcome(run)).toEqual({ text: expect.stringMatching(/^Violated: Fresh reads\./), isUrgent: true });
});

test('under a write that was forwarded to a crashed leader, the sentence is about the write and not about that node’s log', () => {
  expect(gistAtOutcome(led({}).give(crash(1)).write('1', 2)).text).toMatch(/^put x=1: Sent to node 2, but in no log\./);
});

test('under a write that lacks a majority, the sentence explains the state that blocks it', () => {
  expect(gistAtOutcome(led({}).give(crash(3)).give(crash(4)).give(crash(5)).write('1')).text).toContain('a majority is 3');
});

test('where a partition prevents every election, the sentence names its sides', () => {
  const run = led({})
    .give(crash(1))
    .give(partition([1, 2, 3], [4, 5]));
  expect(gistAtOutcome(run).text).toContain('A partition divides the running voters into {2, 3} and {4, 5}');
});

test('the sides of a partition leave out a learner, which cannot make a majority', () => {
  const run = led({ voters: 3, learners: 1, firstTimeouts: [150, 290, 290] }).give(crash(1), partition([1, 3], [2, 4]));
  expect(gistAtOutcome(run).text).toContain('A partition divides the running voters into {3} and {2}; a majority is 2.');
});

test('a partition is not blamed if one of its sides has a majority', () => {
  const cuts = [
    [2, 3],
    [3, 4],
    [4, 2],
  ].map(([from, to]) => ({ type: 'cut', from, to, both: false }));
  const run = led({}).give(crash(1), partition([1, 2, 3, 4], [5]), ...cuts);
  expect(gistAtOutcome(run).text).toContain('Faulty links keep the running voters apart; a majority is 3.');
});
