import { describe, expect, test } from 'vitest';
import { SettlingRun } from '../range/outcome.testkit.ts';
import {
  crash,
  DELIVER_ALL,
  DROP_ALL,
  deliver,
  led,
  linesAtOutcome,
  MANUAL,
  PAPER,
  partition,
  remove,
  timeout,
} from '../range/staging.testkit.ts';

describe('a sentence claims no more than its record', () => {
  const request = (op) => ({ type: 'request', node: 1, op });

  test('a failed compare-and-swap does not survive', () => {
    const run = led()
      .write('1')
      .wait(100_000)
      .give(request({ type: 'cas', key: 'x', expect: '9', value: '5' }))
      .wait(100_000);
    expect(linesAtOutcome(run.give(crash(1)))[0]).toMatch(/has taken over, and x=1 survives\.$/);
  });

  test('a leader that the target’s later term deposes has not transferred its leadership', () => {
    const run = led()
      .give(partition([1, 3, 4, 5], [2]))
      .write('1')
      .wait(400_000);
    const lines = linesAtOutcome(run.give({ type: 'heal-all' }, { type: 'transfer-leader', node: 1, to: 2 }));
    expect(lines[1]).toMatch(/^Leaders: Node 1 \(term 1, stepped down when it learned of term \d from node 2\)/);
  });

  test('a transfer with a handover is called one', () => {
    expect(linesAtOutcome(led().give({ type: 'transfer-leader', node: 1, to: 2 }))).toEqual(
      expect.arrayContaining(['Leaders: Node 1 (term 1, transferred), then node 2 (term 2).', 'Transfer to 2: Node 2 became the leader.']),
    );
  });

  test('with two leaders in one term, each write has its own fate', () => {
    const run = new SettlingRun({ ...PAPER, voters: 3, change: 'vote-twice' }, 1).give(MANUAL, timeout(1), timeout(3));
    for (const [from, to] of [
      [1, 2],
      [3, 2],
      [2, 1],
      [2, 3],
    ])
      deliver(run, from, to);
    expect(
      linesAtOutcome(
        run
          .give(partition([1, 2], [3]))
          .write('2', 3)
          .write('1', 1)
          .give(DELIVER_ALL),
      ),
    ).toEqual(
      expect.arrayContaining([
        'put x=2: Only on node 3, not committed. The client is still waiting.',
        'put x=1: Committed by node 1, and acknowledged.',
      ]),
    );
  });

  test('a majority is one of voters, whatever the learners hold', () => {
    const run = led({ voters: 3, learners: 2 }).give(crash(2), crash(3)).write('7');
    expect(linesAtOutcome(run)).toContainEqual(expect.stringMatching(/^put x=7: Only on nodes 1, 4 and 5,/));
  });

  test.each([
    [
      'has an outdated log',
      (run) =>
        run
          .give(partition([1, 2, 3, 4]))
          .write('7')
          .give(DELIVER_ALL, { type: 'heal-all' }),
      'its log was out of date',
    ],
    ['comes second', (run) => run.give(timeout(2)), 'others had already voted'],
  ])('a candidate that %s is told its reason', (_, prepare, reason) => {
    const run = prepare(led().give(MANUAL, DELIVER_ALL)).give(crash(1), timeout(5));
    expect(linesAtOutcome(run)).toContain(`Elections: Node 5 campaigned in term 2, without success: ${reason}.`);
  });
});

describe.each([{}, PAPER])('a node that returns in %o', (options) => {
  const restart = { type: 'restart', node: 2 };
  const missing = () => led(options).give(crash(2)).write('7').wait(100_000);

  test.each([
    ['has caught up from the log', () => missing().give(restart)],
    [
      'has caught up from the log',
      () =>
        led(options)
          .give(partition([1, 3, 4, 5]))
          .write('7')
          .wait(50_000)
          .give({ type: 'heal-all' }),
    ],
    ['has not caught up', () => missing().give(MANUAL, restart, DROP_ALL)],
  ])('%s', (words, prepare) => {
    expect(linesAtOutcome(prepare())).toEqual(
      expect.arrayContaining([`Node 1 led throughout, and node 2 ${words}.`, `Catch-up: Node 2 ${words}.`]),
    );
  });
});

test('a node that returns after a compaction has caught up from a snapshot', () => {
  const run = led({ catchUpEntries: 0 })
    .give(crash(2))
    .write('7')
    .wait(100_000)
    .write('8')
    .wait(100_000)
    .give({ type: 'snapshot', node: 1 })
    .wait(50_000);
  expect(linesAtOutcome(run.give({ type: 'restart', node: 2 }))[0]).toBe(
    'Node 1 led throughout, and node 2 has caught up from a snapshot.',
  );
});

test.each([{}, PAPER, { checkQuorum: true }])('a single voter of %o gets an outcome', (options) => {
  const run = new SettlingRun({ ...options, voters: 1 }, 1).wait(400_000).write('7');
  expect(linesAtOutcome(run)[0]).toBe('Node 1 led throughout, and x=7 is committed.');
});

const HEAL = { type: 'heal-all' };
const catchUpOf = (run) => linesAtOutcome(run).filter((line) => line.startsWith('Catch-up'));

test('a node whose log is long enough, but ends in a conflicting entry, has not caught up', () => {
  const run = led()
    .give(partition([2, 3, 4, 5]))
    .write('7', 1)
    .wait(600_000)
    .give(crash(1), HEAL);
  run.give(MANUAL, { type: 'restart', node: 1 }, DROP_ALL);
  expect(run.world.head.nodes.map(({ log }) => log.length)).toEqual([2, 2, 2, 2, 2]);
  expect(catchUpOf(run)).toEqual(['Catch-up: Node 1 has not caught up.']);
});

test('nothing is claimed of a node that missed an entry only before its latest return', () => {
  const restart = { type: 'restart', node: 2 };
  const run = led().give(crash(2)).write('7').wait(100_000).give(restart).wait(300_000);
  expect(catchUpOf(run.give(crash(2), restart))).toEqual([]);
});

test('a removed node is not expected to catch up', () => {
  const run = led({ checkQuorum: true })
    .give(partition([1, 2, 3, 4]), remove(5))
    .wait(200_000);
  expect(catchUpOf(run.give(HEAL))).toEqual([]);
});

test('several campaigns are not given the reason of the latest', () => {
  const run = led()
    .give(MANUAL, DELIVER_ALL, partition([1, 2, 3, 4]))
    .write('7')
    .give(DELIVER_ALL, timeout(5), DROP_ALL, HEAL, timeout(5));
  expect(linesAtOutcome(run)).toContain('Elections: Node 5 campaigned twice up to term 3, without success.');
});

test('the leader is not said to lack a write that it has committed after a retry', () => {
  const run = led({ checkQuorum: true, preVote: true, clientRetries: 2 })
    .give(partition([2, 3, 4, 5]))
    .write('7', 1);
  expect(linesAtOutcome(run).join(' ')).toMatch(/x=7 is committed.*Node 1 keeps an entry at index 2 that the leader lacks\./);
});
