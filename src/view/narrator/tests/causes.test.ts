/** The order of a reason's sentences, and the cases in which a fault must not be named. The transcripts have the ordinary cases. */
import { expect, test } from 'vitest';
import { EN } from '../../text/en.ts';
import { ZH } from '../../text/zh.ts';
import { commandScenesOf } from '../range/command-scenes.ts';
import { SettlingRun } from '../range/outcome.testkit.ts';
import { sceneRows } from '../scene-rows.ts';
import {
  campaign,
  crash,
  DEMONSTRATIONS,
  demonstrate,
  drop,
  heal,
  onLinksTo,
  partition,
  pause,
  slowDisk,
  slowNetwork,
  withScenes,
  write,
} from './demonstrations.testkit.ts';

const resultsOf = (run, text = EN) => sceneRows(run, commandScenesOf(run).all(), run.ownCommands.head(), text).map(({ result }) => result);
const lastResult = (...script) => resultsOf(demonstrate(...script)).at(-1);

const failFlush = () => ({ type: 'fail-flush', node: 3 });
const writeEvery = (micros) => () => ({ type: 'write-every', micros });
const cutTo = (...receivers) => onLinksTo({ type: 'cut' }, ...receivers);
const slowClock = () => ({ type: 'tick-period', node: 3, perMille: 2_000 });
const BARE_TIMEOUT = /^Node \d heard nothing from node 3 for an election timeout\./;

test.each([
  ['a slow disk whose fsync is about to fail', [writeEvery(50_000), slowDisk(2_000_000, 3), failFlush]],
  ['a cut link that is also slow', [onLinksTo({ type: 'link', latency: 400_000 }, 1), cutTo(1)]],
  ['a cut link to a follower with a fast clock', [() => ({ type: 'tick-period', node: 1, perMille: 500 }), cutTo(1)]],
  ['a slow clock at a leader whose link is also slow', [onLinksTo({ type: 'link', latency: 400_000 }, 1, 2, 4, 5), slowClock]],
])('after %s, no single fault is blamed', (_, move) => {
  expect(lastResult({}, move).reason).toMatch(BARE_TIMEOUT);
});

test.each([
  ['a slow disk at a follower', slowDisk(400_000, 2)],
  ['duplicates on another link', onLinksTo({ type: 'link', duplicate: 300 }, 2)],
  ['a filter of other messages', onLinksTo({ type: 'filter', drop: ['MsgVoteResp'], hold: [] }, 2)],
  ['a lossy link to a node that is down', [crash(2), onLinksTo({ type: 'link', loss: 900 }, 2)]],
])('%s does not hide the cut link', (_, irrelevant) => {
  expect(lastResult({}, irrelevant, cutTo(1)).reason).toMatch(/^Node 1 timed out: its link from node 3 was cut\./);
});

test.each([
  ['crashed', [crash(3)], /^A majority voted/],
  ['paused', [pause(3)], /^Node 3 is paused/],
  ['isolated', [partition([3], [1, 2, 4, 5])], /^Behind the partition, node 3 still acts/],
  ['challenged by the user', [[cutTo(1), campaign(1)]], /^Node 3 stepped down when/],
  ['deposed by a node that timed out in an earlier scene', [partition([1], [2, 3, 4, 5]), heal], /^Node 3 stepped down when/],
])('a leader that is %s gets no sentence about a timeout', (_, moves, reason) => {
  const result = lastResult({}, ...moves);
  expect(result.reason).toMatch(reason);
  expect(result.reason).not.toMatch(/timed out|heard nothing/);
});

test('a leader that wins again keeps the sentence about its step-down', () => {
  const run = new SettlingRun({ voters: 3, firstTimeouts: [290, 280, 150] }, 1);
  run.settle();
  run.give({ type: 'cut', from: 3, to: 1, both: false }, { type: 'cut', from: 1, to: 2, both: false });
  while (run.world.head.nodes[2].durable.term === 1) run.world.step();
  run.give({ type: 'heal-all' }, { type: 'campaign', node: 3 }).settle();
  expect(resultsOf(withScenes(run)).at(-1)).toMatchObject({
    headline: 'Node 3 lost its leadership and won it back.',
    reason: 'Node 1 timed out: its link from node 3 was cut. Node 3 stepped down when it learned of term 2 from node 1.',
  });
});

test.each([
  ['a write', [slowDisk(400_000, 3), write(7)], /Node 3 committed x=7/],
  ['a write whose client gives up', [slowDisk(2_000_000, 3), write(7)], /The client that sent x=7 got no response/],
  ['steady writes', [writeEvery(50_000), slowDisk(400_000, 3)], /ms while the leader waited for its disk/],
])('a slow disk is named when %s makes the leader wait for it', (_, moves, second) => {
  const { reason, furtherNews } = lastResult({}, ...moves);
  expect(reason).toMatch(/^Node \d timed out: node 3’s slow disk stalled its heartbeats\./);
  expect(`${reason} ${furtherNews}`).toMatch(second);
});

test('a write that is lost with its leader begins with that leader’s stop', () => {
  expect(lastResult({}, failFlush, [write(7), drop('MsgApp', 1, 2, 4, 5)]).reason).toBe(
    'Node 3 stopped when an fsync failed. That is safe, because x=7 was never committed.',
  );
});

test('a step-down that the next command interrupts begins with the timeout', () => {
  const [result] = resultsOf(demonstrate({ voters: 3 }, [slowDisk(400_000, 1, 2), cutTo(1), 750_000, heal]));
  expect(result).toMatchObject({
    headline: 'Node 3 has stepped down.',
    reason: expect.stringMatching(/^Node 1 timed out: its link from node 3 was cut\. Node 3 learned of term 2/),
  });
});

test('that etcd ignores a stale leader’s heartbeats gives way only to a fault from an earlier scene', () => {
  const cutBothWays = () => ({ type: 'cut', from: 3, to: 1, both: true });
  expect(lastResult({}, cutBothWays).reason).toContain('etcd does not answer old heartbeats');
  // The entries of steady writes keep node 1 from timing out until they end.
  const dropHeartbeats = onLinksTo({ type: 'filter', drop: ['MsgHeartbeat'], hold: [] }, 1);
  const cutReplies = () => ({ type: 'filter', from: 1, to: 3, both: false, drop: ['MsgVote', 'MsgApp', 'MsgHeartbeat'], hold: [] });
  expect(lastResult({}, writeEvery(50_000), [dropHeartbeats, cutReplies], writeEvery(0)).reason).toMatch(
    /^Node 1 timed out: the heartbeats from node 3 were dropped\. Node 3 still acts as the leader/,
  );
});

test('a cluster that is set up with a high latency blames no fault', () => {
  expect(lastResult({ voters: 3, latency: 200_000 }, crash(1)).reason).toBe(
    'A majority’s votes take at least 401 ms, but an election timeout is at most 300 ms.',
  );
});

test('the paper’s algorithm spends no time on its disks', () => {
  const { reason } = lastResult({ voters: 3, algorithm: 'paper', flushLatency: 50_000 }, [slowNetwork(160_000), crash(3)]);
  expect(reason).toMatch(/^With high latency, a majority’s votes take at least 320 ms/);
});

test('votes that became slow only after the failed elections are not their reason', () => {
  const results = resultsOf(demonstrate({ voters: 3 }, [crash(3), slowNetwork(130_000), 900_000, slowNetwork(400_000), 0, crash(2)]));
  expect(results.map(({ reason }) => reason ?? '').join()).not.toContain('votes take');
});

test.each([
  ['high-latency', '由于延迟很高，获得多数派的选票至少需要 321 ms，而选举超时最长只有 300 ms。'],
  ['one-link-cut-paper', '节点 1、2 收不到彼此的消息，因此轮流超时，迫使对方退位。'],
  ['failed-fsync', '节点 1 因 fsync 失败而停止。'],
])('the reason of %s is also told in Chinese', (name, reason) => {
  expect(resultsOf(DEMONSTRATIONS[name](), ZH).at(-1).reason).toContain(reason);
});
