import { describe, expect, test } from 'vitest';
import { EN } from '../../text/en.ts';
import { ZH } from '../../text/zh.ts';
import { marksOf, stepAt } from '../index.ts';
import { SettlingRun } from './outcome.testkit.ts';
import { outcomeAt } from './settled.ts';

const PAPER = { algorithm: 'paper' };
const MANUAL = { type: 'manual', on: true };
const DELIVER_ALL = { type: 'deliver-all' };
const DROP_ALL = { type: 'drop-all' };
const crash = (node) => ({ type: 'crash', node });
const timeout = (node) => ({ type: 'timeout', node });
const partition = (...groups) => ({ type: 'partition', groups });
const lastStep = ({ run, world }) => stepAt(run, world.head.number);

/** Node 1 leads term 1. */
function led(options = {}) {
  const run = new SettlingRun({ firstTimeouts: [150, 220, 240, 260, 280], ...options }, 1);
  run.settle();
  return run;
}

function deliver(run, from, to) {
  const { id } = run.world.head.flights.findLast(({ message }) => message.from === from && message.to === to);
  return run.give({ type: 'deliver', message: id });
}

function textOf(run, text = EN) {
  run.settle();
  const { headline, reason } = lastStep(run).sentences(text);
  return `${headline.text} ${reason.text}`;
}

describe.each([{}, PAPER])('%o', (options) => {
  test('a healthy cluster names its latest write', () => {
    expect(textOf(led(options).write('7'))).toMatch(
      /^Node 1 leads, and nothing is left to commit. The latest write, x=7, is committed and ack/,
    );
  });

  test('a split vote counts the votes, marks the candidates and keeps the last event', () => {
    const run = led(options).give(MANUAL, DELIVER_ALL, crash(1), timeout(2), timeout(5));
    deliver(deliver(run, 2, 3), 5, 4);
    expect(textOf(run)).toContain('The vote is split: no candidate has won term 2. Nodes 2 and 5 have 2 votes each, and a majority is 3.');
    expect(marksOf(lastStep(run).marks, 'halo').map(({ node }) => node)).toEqual([2, 5]);
    expect(lastStep(run).sentences(EN).event.text).toMatch(/^Last event: Node \d/);
  });

  test('a majority that is down needs one restart', () => {
    const run = led(options).give(crash(1), crash(2), crash(3));
    expect(textOf(run)).toMatch(/^No leader: too few nodes are running.*2 of 5.* restart node 1\.$/);
    expect(textOf(run, ZH)).toContain('请重启节点 1。');
  });

  test('a majority that is cut off needs the network', () => {
    expect(textOf(led(options).give(crash(1), partition([1, 2, 3], [4, 5])))).toMatch(/no node reaches a majority.* heal the network\.$/);
  });

  test('a candidate with an old log cannot win', () => {
    const run = led(options)
      .give(MANUAL, partition([1, 2, 3, 4]))
      .write('7');
    run.give(DELIVER_ALL, { type: 'heal-all' }, crash(1), timeout(5));
    expect(textOf(run)).toMatch(/^Node 5 cannot win with its log.*Nodes 2, 3 and 4 are more up-to-date/);
  });

  test('an isolated leader is stale', () => {
    expect(textOf(led(options).give(partition([2, 3, 4, 5])))).toMatch(
      /^Node 1 is a stale leader.*No message with such a term can reach it/,
    );
  });

  test('an entry without a majority has its copies marked', () => {
    const run = led(options).give(crash(3), crash(4), crash(5)).write('7');
    expect(textOf(run)).toContain(
      'x=7 is not committed. The entry is on 2 of 5 voters; a majority is 3. The leader has no contact with nodes 3, 4 and 5.',
    );
    expect(marksOf(lastStep(run).marks, 'cell').map(({ node }) => node)).toEqual([1, 2]);
  });

  test('a crashed follower is behind', () => {
    expect(textOf(led(options).give(crash(4)).write('7'))).toMatch(/^Node 1 leads, and node 4 is behind.* restart node 4\.$/);
  });
});

test.each([
  [2, /^x=7 is on a majority, but .* from term 1, and the leader is in term 2.* A new write/],
  [3, /^Nodes 1 and 2 keep x=7, which the leader lacks/],
])('an entry reaches only node 2, and node %i wins', (winner, expected) => {
  const run = deliver(led(PAPER).give(MANUAL, DELIVER_ALL).write('7'), 1, 2);
  expect(textOf(run.give(DROP_ALL, crash(1), timeout(winner), DELIVER_ALL, timeout(winner)))).toMatch(expected);
});

test('a stale leader whose heartbeats arrive is told that they are ignored', () => {
  const run = led().give(partition([2, 3, 4, 5]));
  run.settle();
  const { id } = run.world.head.nodes.find(({ state }) => state === 'StateFollower');
  expect(textOf(run.give({ type: 'heal', from: 1, to: id, both: true }))).toContain('etcd ignores old heartbeats');
});

test('a membership change without a majority is stuck', () => {
  const changes = [{ type: 'ConfChangeRemoveNode', nodeId: 5 }];
  const change = { type: 'conf-change', node: 1, changes, transition: 'ConfChangeTransitionAuto', v1: false };
  expect(textOf(led().give(crash(3), crash(4), crash(5), change))).toContain('The membership change is stuck at entry 2.');
});

test('a timed run names a split vote on its way', () => {
  const { run, world } = new SettlingRun({ voters: 2, firstTimeouts: [150, 150] }, 1).wait(250_000);
  expect(world.frames.flatMap(({ number }) => outcomeAt(run, number) ?? [])).toMatchObject([{ type: 'split-vote', isInterim: true }]);
});

test('a changed rule leaves the facts alone', () => {
  const run = led({ brokenRules: ['M35'] }).give(crash(1), crash(2), crash(3));
  expect(textOf(run)).toBe('No leader: too few nodes are running. Running: 2 of 5 voters; a majority is 3.');
});

test('a scene and an open question take precedence', () => {
  const { run, world } = led();
  const { number } = world.head;
  const variants = [{}, { scenes: [{ frame: number, name: 'A scene' }] }, { hidesOutcomes: true }];
  expect(variants.map((variant) => outcomeAt({ ...run, ...variant }, number)?.type)).toEqual(['healthy', undefined, undefined]);
});
