import { describe, expect, test, vi } from 'vitest';
import { marksOf } from '../../step/index.ts';
import { EN } from '../../text/en.ts';
import { ZH } from '../../text/zh.ts';
import { SettlingRun } from '../range/outcome.testkit.ts';
import { outcomeAt, recentOutcomeStep } from '../range/outcome-at.ts';
import {
  crash,
  DELIVER_ALL,
  DROP_ALL,
  deliver,
  lastStep,
  led,
  linesAtOutcome,
  MANUAL,
  PAPER,
  partition,
  remove,
  textOf,
  timeout,
} from '../range/staging.testkit.ts';

test('a removed leader that has not stepped down is not called healthy', () => {
  const run = led({ voters: 3, stepDownOnRemoval: false }).give(remove(1));
  expect(run.settle().state.type).toBe('leader-removed');
  expect(textOf(run.write('1', 2))).toContain('Node 1 was removed, but still acts as the leader. It cannot commit a new write.');
  expect(run.wait(1_000_000).world.head.nodes.map(({ pairs }) => pairs.get('x'))).toEqual([undefined, undefined, undefined]);
});

test('the outcome of many membership changes does not compare every pair of them', () => {
  const CHANGES = 60;
  const run = led({ voters: 3, learners: 1 });
  for (let i = 0; i < CHANGES; i++)
    run.give({ ...remove(4), changes: [{ type: i % 2 === 0 ? 'ConfChangeAddNode' : 'ConfChangeAddLearnerNode', nodeId: 4 }] }).wait(60_000);
  run.settle();
  const stringify = vi.spyOn(JSON, 'stringify');
  textOf(run);
  const comparisons = stringify.mock.calls.filter(([value]) => value?.[0]?.nodeId === 4).length;
  stringify.mockRestore();
  expect(comparisons).toBeGreaterThan(0);
  expect(comparisons).toBeLessThan(CHANGES * CHANGES);
});

describe.each([{}, PAPER])('%o', (options) => {
  test('a healthy cluster names its latest write', () => {
    expect(linesAtOutcome(led(options).write('7')).slice(0, 3)).toEqual([
      'Node 1 led throughout, and x=7 is committed.',
      'Leaders: Node 1 (term 1).',
      expect.stringMatching(/^put x=7: Committed by node 1, and acknowledged\. The response came after 2\d ms\.$/),
    ]);
  });

  test('the partition demonstration names the new leader, the doomed write and the one that commits', () => {
    const run = led(options)
      .give(partition([1, 2], [3, 4, 5]))
      .write('7', 1)
      .wait(1_200_000);
    const successor = run.world.head.nodes.findLast(({ state }) => state === 'StateLeader').id;
    expect(linesAtOutcome(run.write('8'))).toEqual([
      'x=8 is committed, and x=7 is not committed.',
      `Leaders: Node 1 (term 1), then node ${successor} (term 2).`,
      expect.stringMatching(/^Outage: The outage lasted 2\d\d ms: \d+ ms waiting for a timeout/),
      'put x=7: Only on nodes 1 and 2, and can never commit. The client got no response before its timeout.',
      expect.stringContaining(`put x=8: Committed by node ${successor}, and acknowledged. The response came after`),
      'Faults: Partition 1, 2 | 3, 4, 5.',
      `Now: Node 1 is a stale leader, still in term 1. Node ${successor} can commit. To make the old leader step down, heal the network. That discards x=7.`,
    ]);
    expect(linesAtOutcome(run.give({ type: 'heal-all' }))).toContain(
      'put x=7: Never committed, and now discarded. The client got no response before its timeout.',
    );
  });

  test('a write at a crashed node is refused', () => {
    expect(linesAtOutcome(led(options).give(crash(2)).write('7', 2))).toContain('put x=7: Refused: node 2 was not running.');
  });

  test('a write at a paused node is not sent', () => {
    expect(linesAtOutcome(led(options).give({ type: 'pause', node: 2 }).write('7', 2))).toContain('put x=7: Not sent: node 2 was paused.');
  });

  test('one remedy brings back a crashed and a paused follower', () => {
    const run = led(options).give(MANUAL, crash(4), { type: 'pause', node: 5 }).write('7');
    run.settle();
    expect(lastStep(run).sentences(EN).outcome.remedy).toEqual({
      label: 'Restart node 4 and resume node 5',
      commands: [
        { type: 'restart', node: 4 },
        { type: 'resume', node: 5 },
      ],
    });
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
    expect(textOf(run)).toMatch(/^Node 5 cannot win with its log.*Nodes 2, 3 and 4 have more up-to-date logs/);
  });

  test('an isolated leader is stale', () => {
    expect(textOf(led(options).give(partition([2, 3, 4, 5])))).toMatch(/^Node \d has taken over\. Node 1 is a stale leader/);
  });

  test('an entry without a majority has its copies marked', () => {
    const run = led(options).give(crash(3), crash(4), crash(5)).write('7');
    expect(textOf(run)).toContain(
      'x=7 is not committed. The entry is on 2 of 5 voters; a majority is 3. The leader has no contact with nodes 3, 4 and 5.',
    );
    expect(marksOf(lastStep(run).marks, 'cell').map(({ node }) => node)).toEqual([1, 2]);
  });

  test('a crashed follower is behind', () => {
    expect(textOf(led(options).give(crash(4)).write('7'))).toMatch(/ Node 4 is down and lacks .* restart node 4\.$/);
  });
});

test.each([
  [2, / x=7 is on a majority, but .* from term 1, and the leader is in term 2.* Replicating a new write/],
  [3, / Nodes 1 and 2 keep an entry at index \d that the leader lacks/],
])('an entry reaches only node 2, and node %i wins', (winner, expected) => {
  const run = deliver(led(PAPER).give(MANUAL, DELIVER_ALL).write('7'), 1, 2);
  expect(textOf(run.give(DROP_ALL, crash(1), timeout(winner), DELIVER_ALL, timeout(winner)))).toMatch(expected);
});

test('a stale leader whose heartbeats arrive is told that they are ignored', () => {
  const run = led().give(partition([2, 3, 4, 5]));
  run.settle();
  const { id } = run.world.head.nodes.find(({ state }) => state === 'StateFollower');
  expect(textOf(run.give({ type: 'heal', from: 1, to: id, both: true }))).toContain('etcd does not answer old heartbeats');
});

test('a membership change without a majority is stuck', () => {
  expect(textOf(led().give(crash(3), crash(4), crash(5), remove(5)))).toContain('The membership change is stuck at entry 2.');
});

test('a timed run names a split vote on its way', () => {
  const { run, world } = new SettlingRun({ voters: 2, firstTimeouts: [150, 150] }, 1).wait(250_000);
  expect(world.frames.flatMap(({ number }) => outcomeAt(run, number) ?? [])).toMatchObject([
    { state: { type: 'split-vote', isInterim: true } },
  ]);
});

test('a changed rule leaves the facts alone', () => {
  const run = led({ brokenRules: ['M35'] }).give(crash(1), crash(2), crash(3));
  expect(textOf(run)).toBe('No leader: too few nodes are running. Running: 2 of 5 voters; a majority is 3.');
});

test('a scene and an open question take precedence', () => {
  const { run, world } = led();
  const { number } = world.head;
  const variants = [{}, { scenes: [{ frame: number, name: 'A scene' }] }, { hidesOutcomes: true }];
  expect(variants.map((variant) => outcomeAt({ ...run, ...variant }, number)?.state.type)).toEqual(['healthy', undefined, undefined]);
});

test('a write stays committed after the only node that knew of it has crashed', () => {
  const run = led(PAPER).give(MANUAL, DELIVER_ALL).write('7').give(DELIVER_ALL, crash(1), timeout(2));
  expect(textOf(run)).toMatch(/^Node 2 has taken over, and x=7 survives\. Node 2 does not know yet that x=7 is committed/);
});

test('another entry at the same index is no copy', () => {
  const run = led(PAPER)
    .give(MANUAL, DELIVER_ALL, partition([1, 2], [3, 4, 5]))
    .write('7')
    .give(DELIVER_ALL, timeout(3), DELIVER_ALL, crash(1), crash(5));
  expect(textOf(run.write('8', 3))).toContain('The entry is on 2 of 5 voters');
});

test('the second of two immediate removals is refused', () => {
  expect(linesAtOutcome(led().give(remove(5), remove(4)))).toEqual(
    expect.arrayContaining([
      'The removal of node 4 was refused.',
      'Remove node 5: Committed by node 1.',
      'Remove node 4: Refused: an earlier change was pending.',
    ]),
  );
});

test('a returning follower deposes the leader only without PreVote and CheckQuorum', () => {
  const headlineOf = (preVote) =>
    linesAtOutcome(
      led({ preVote, checkQuorum: preVote })
        .give(partition([1, 2, 3, 4], [5]))
        .wait(700_000)
        .give({ type: 'heal-all' }),
    )[0];
  expect(headlineOf(false)).toMatch(/has taken over|won it back/);
  expect(headlineOf(true)).toBe('Node 5 sought pre-votes, but node 1 stayed the leader.');
});

test('many requests are counted', () => {
  const run = led();
  for (let value = 1; value <= 35; value += 1) run.write(`${value}`).wait(30_000);
  const lines = linesAtOutcome(run);
  expect(lines).toContain('Writes: Of 35, 35 committed, 35 acknowledged, none lost.');
  expect(lines.filter((line) => line.startsWith('put '))).toHaveLength(1);
});

test('a violation is the headline, and has no forecast', () => {
  const run = led({ brokenRules: ['M04'] })
    .give(MANUAL, DELIVER_ALL, partition([1, 2, 3, 4]))
    .write('7');
  run.give(DELIVER_ALL, { type: 'heal-all' }, crash(1), timeout(5), DELIVER_ALL);
  const lines = linesAtOutcome(run);
  expect(lines[0]).toBe('Node 5 won without the acknowledged x=7.');
  expect(lines.filter((line) => /^(Safety|Now):/.test(line))).toEqual([expect.stringMatching(/^Safety: Violated: Leader completeness/i)]);
});

test('a filter on AppendEntries is not called a lack of contact', () => {
  expect(
    textOf(
      led()
        .give({ type: 'filter-all', drop: ['MsgApp'], hold: [] })
        .write('7'),
    ),
  ).not.toMatch(/no contact/);
});

test('a slightly slower link needs no healing', () => {
  const run = led().give({ type: 'link', from: 1, to: 2, both: true, latency: 20_000 }, crash(1), crash(2), crash(3));
  expect(textOf(run)).toMatch(/To commit again, restart node 1\.$/);
});

test('playback shows the outcome of a recent stop, but none from before a command', () => {
  const run = led().give(...[3, 4, 5].map((node) => ({ type: 'pause', node })));
  run.settle();
  const { number } = run.wait(20_000).world.head;
  expect(outcomeAt(run.run, recentOutcomeStep(run.run, number, true)).state.type).toBe('leader-alone');
  expect(recentOutcomeStep(run.run, run.give(crash(2)).world.head.number, true)).toBeUndefined();
});

test('a step over steady writes counts them', () => {
  const run = led().give({ type: 'write-every', micros: 50_000 }).wait(500_000).give(crash(5));
  expect(lastStep(run).sentences(EN).skipped).toMatch(/with \d+ writes acknowledged\.$/);
});

test('a write at a follower says where it was sent', () => {
  expect(linesAtOutcome(led().write('7', 3))).toContainEqual(
    expect.stringContaining('put x=7: Sent to node 3. Committed by node 1, and acknowledged. The response came after 4'),
  );
});

test('a node that a failed flush has stopped gets Restart', () => {
  const run = led({}).give(MANUAL, { type: 'fail-flush', node: 4 }).write('7');
  run.settle();
  expect(run.world.head.nodes[3].health).toBe('stopped');
  expect(lastStep(run).sentences(EN).outcome.remedy).toEqual({ label: 'Restart node 4', commands: [{ type: 'restart', node: 4 }] });
});
