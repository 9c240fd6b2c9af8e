/** Playback's headlines for faults, which must tell each one from its repair. */
import { expect, test } from 'vitest';
import { type Command, DEFAULT_SETUP, LIMITS, LocalRun } from '#sim';
import { EN } from '../../text/en.ts';
import { momentHeadline } from '../playback.ts';
import { narratedRun } from '../stories.testkit.ts';

/** Gives the commands a few steps apart, and returns the headline of each. */
function headlinesOf(...commands: readonly Command[]): readonly string[] {
  const world = new LocalRun(DEFAULT_SETUP, 11);
  while (world.head.number < 58) world.step();
  const steps = commands.map((command) => {
    for (let count = 0; count < 8; count += 1) world.step();
    world.act(command);
    return world.head.number;
  });
  const run = narratedRun(DEFAULT_SETUP, world.frames);
  return run.moments().flatMap((moment) => (steps.includes(moment.frame) ? momentHeadline(run, moment, EN) : []));
}

test('faults of disks, clocks and links are told from their repairs', () => {
  const node = 1;
  expect([
    headlinesOf(...[true, false].map((on) => ({ type: 'lying-disk', node, on }))),
    headlinesOf(...[2_000, 500, 1_000].map((perMille) => ({ type: 'tick-period', node, perMille }))),
    headlinesOf(...[50_000, DEFAULT_SETUP.flushLatency].map((micros) => ({ type: 'flush-latency', node, micros }))),
    headlinesOf(...[0, LIMITS.diskBytes].map((bytes) => ({ type: 'disk-capacity', node, bytes }))),
    headlinesOf(...[true, false].map((on) => ({ type: 'mute-feedback', node, on }))),
    headlinesOf(...[['MsgApp'], []].map((drop) => ({ type: 'filter', from: 3, to: 1, both: false, drop, hold: [] }))),
  ]).toMatchInlineSnapshot(`
    [
      [
        "Fsync on node 1 no longer writes anything",
        "Fsync works again on node 1’s disk",
      ],
      [
        "Node 1’s clock runs slow",
        "Node 1’s clock runs fast",
        "Node 1’s clock is correct again",
      ],
      [
        "An fsync on node 1 now takes 50 ms",
        "Node 1’s disk has its normal speed again",
      ],
      [
        "Node 1’s disk is full",
        "Node 1’s disk has free space again",
      ],
      [
        "Node 1 no longer receives snapshot status reports",
        "Node 1 receives snapshot status reports again",
      ],
      [
        "Link 3 → 1 drops AppendEntries",
        "Link 3 → 1 has no message filter",
      ],
    ]
  `);
});

test('a cut within one side of a partition is named, and the partition is not announced again', () => {
  const bothWays = (a: number, b: number): number[][] => [
    [a, b],
    [b, a],
  ];
  const wall = [1, 2, 3, 4].flatMap((id) => bothWays(id, 5));
  const commands = [wall, [...wall, ...bothWays(1, 2)], wall].map((cut) => ({ type: 'topology', cut }));
  expect(headlinesOf(...commands)).toEqual([
    'Network partition: {1, 2, 3, 4} and {5}',
    'More links are cut: 1 ⇄ 2',
    'Some links are restored',
  ]);
});

test('a disk is repaired by the cluster’s own latency, and not by that of the other disks', () => {
  const setLatency = (node: number, micros: number): Command => ({ type: 'flush-latency', node, micros });
  const { flushLatency } = DEFAULT_SETUP;
  const headlines = headlinesOf(...[1, 2, 3, 4, 5].map((node) => setLatency(node, 120_000)), setLatency(2, flushLatency));
  expect(headlines.slice(-2)).toEqual(['An fsync on node 5 now takes 120 ms', 'Node 2’s disk has its normal speed again']);
  expect(headlinesOf(setLatency(1, flushLatency))).toEqual(['An fsync on node 1 now takes 1.5 ms']);
});
