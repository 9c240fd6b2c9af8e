/** What holds for any commands and any seed. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { MessageType } from '#raft';
import { sampleSize } from '#testkit/sample';
import type { Command } from './command.ts';
import type { Frame, NodeView } from './frame.ts';
import { LocalRun } from './local-run.ts';
import { entriesOf } from './log-view.ts';
import { type ClusterSetup, DEFAULT_SETUP } from './setup.ts';

interface Step {
  /** Events before the command. */
  readonly wait: number;
  readonly command: Command;
}

const MACHINES = 5;
const node = fc.integer({ min: 1, max: MACHINES });
const message = fc.integer({ min: 1, max: 400 });
const flag = fc.constantFrom(true, false);
const key = fc.constantFrom('x', 'y');
const value = fc.constantFrom('1', '2', '3');
const op = fc.oneof(
  fc.record({ type: fc.constantFrom('put' as const), key, value }),
  fc.record({ type: fc.constantFrom('get' as const, 'delete' as const), key }),
);

const types = fc.subarray<MessageType>(['MsgApp', 'MsgAppResp', 'MsgVoteResp', 'MsgHeartbeat'], { maxLength: 2 });

const command: fc.Arbitrary<Command> = fc.oneof(
  { arbitrary: fc.record({ type: fc.constantFrom('request' as const), node, op }), weight: 3 },
  fc.record({
    type: fc.constantFrom('campaign' as const, 'restart' as const, 'pause' as const, 'resume' as const, 'snapshot' as const),
    node,
  }),
  fc.record({
    type: fc.constantFrom('crash' as const),
    node,
    survive: fc.record({ keep: fc.integer({ min: 0, max: 6 }), tornBytes: fc.integer({ min: 0, max: 64 }) }),
  }),
  fc.record({ type: fc.constantFrom('restart' as const), node }),
  fc.record({ type: fc.constantFrom('transfer-leader' as const), node, to: node }),
  fc.record({ type: fc.constantFrom('flush-latency' as const), node, micros: fc.integer({ min: 0, max: 60_000 }) }),
  fc.record({ type: fc.constantFrom('tick-period' as const), node, perMille: fc.constantFrom(500, 800, 1_000, 2_000) }),
  fc.record({ type: fc.constantFrom('cut' as const, 'heal' as const), from: node, to: node, both: flag }),
  fc.record({ type: fc.constantFrom('filter' as const), from: node, to: node, both: flag, drop: types, hold: types }),
  fc.record({
    type: fc.constantFrom('link' as const),
    from: node,
    to: node,
    both: flag,
    loss: fc.integer({ min: 0, max: 400 }),
    hold: flag,
  }),
  fc
    .array(node, { maxLength: 3 })
    .map((side): Command => ({ type: 'partition', groups: [side, [1, 2, 3, 4, 5].filter((id) => !side.includes(id))] })),
  fc.constantFrom<Command>({ type: 'heal-all' }),
  fc.record({
    type: fc.constantFrom('drop' as const, 'hold' as const, 'release' as const, 'deliver' as const, 'duplicate' as const),
    message,
  }),
  fc.record({ type: fc.constantFrom('delay' as const), message, micros: fc.integer({ min: 0, max: 400_000 }) }),
  fc.record({
    type: fc.constantFrom('conf-change' as const),
    node,
    changes: fc.array(
      fc.record({
        type: fc.constantFrom('ConfChangeAddNode' as const, 'ConfChangeRemoveNode' as const, 'ConfChangeAddLearnerNode' as const),
        nodeId: fc.integer({ min: 1, max: MACHINES + 1 }),
      }),
      { minLength: 1, maxLength: 2 },
    ),
    transition: fc.constantFrom('ConfChangeTransitionAuto' as const),
    v1: fc.constantFrom(false),
  }),
);

const steps = fc.array(fc.record({ wait: fc.integer({ min: 0, max: 60 }), command }), { maxLength: 25 });

const setups: fc.Arbitrary<ClusterSetup> = fc
  .record({
    voters: fc.integer({ min: 3, max: MACHINES }),
    preVote: flag,
    checkQuorum: flag,
    asyncStorageWrites: flag,
    reorder: flag,
    snapshotEvery: fc.constantFrom(0, 3),
    maxInflightMsgs: fc.constantFrom(1, 8),
    loss: fc.constantFrom(0, 0, 30),
    duplicate: fc.constantFrom(0, 0, 100),
    flushLatency: fc.constantFrom(0, 1_500, 20_000),
  })
  .map((drawn) => ({ ...DEFAULT_SETUP, ...drawn }));

const seeds = fc.integer({ min: 0, max: 0xffff_ffff });

/** Plays the steps, and a while longer. */
function play(setup: ClusterSetup, seed: number, list: readonly Step[]): LocalRun {
  const run = new LocalRun(setup, seed);
  run.runTo(60);
  for (const { wait, command } of list) {
    run.runTo(run.head.number + wait);
    run.act(command);
  }
  run.runTo(run.head.number + 200);
  return run;
}

test('whatever is done to a cluster, the properties of Raft hold and no machine stops itself', async () => {
  await fc.assert(
    fc.property(setups, seeds, steps, (setup, seed, list) => {
      const { head } = play(setup, seed, list);
      expect(head.violations).toEqual([]);
      expect(head.nodes.map((view) => view.failure)).toEqual(head.nodes.map(() => undefined));
    }),
    { numRuns: sampleSize(400, 100) },
  );
}, 120_000);

const diskCommand: fc.Arbitrary<Command> = fc.oneof(
  fc.record({ type: fc.constantFrom('fail-flush' as const, 'lose-disk' as const, 'restart' as const, 'restart' as const), node }),
  fc.record({ type: fc.constantFrom('disk-capacity' as const), node, bytes: fc.constantFrom(0, 6_000, 20_000, 1_000_000) }),
  fc.record({
    type: fc.constantFrom('damage' as const),
    node,
    where: fc.constantFrom('tail' as const, 'middle' as const, 'header' as const, 'length' as const, 'snapshot' as const),
    bit: fc.integer({ min: 0, max: 2_000 }),
  }),
  fc.record({ type: fc.constantFrom('mute-feedback' as const), node, on: flag }),
);

const diskSteps = fc.array(fc.record({ wait: fc.integer({ min: 0, max: 60 }), command: fc.oneof(command, diskCommand) }), {
  maxLength: 30,
});

test('whatever happens to disks within the model, no property breaks, and a machine stops only because of its disk', async () => {
  await fc.assert(
    fc.property(setups, seeds, diskSteps, (setup, seed, list) => {
      const { head } = play({ ...setup, segmentBytes: 1_024 }, seed, list);
      expect(head.violations).toEqual([]);
      const codes = head.nodes.map((view) => view.failure?.code);
      expect(codes.filter((code) => code === 'assumption-broken' || code === 'snapshot-unreadable')).toEqual([]);
    }),
    { numRuns: sampleSize(400, 100) },
  );
}, 120_000);

test('the same commands and the same seed give the same hashes', async () => {
  await fc.assert(
    fc.property(setups, seeds, steps, (setup, seed, list) => {
      const hashes = play(setup, seed, list).frames.map((frame) => frame.hash);
      expect(play(setup, seed, list).frames.map((frame) => frame.hash)).toEqual(hashes);
    }),
    { numRuns: sampleSize(60, 15) },
  );
}, 120_000);

/** All that can be seen of a node but the counters that time alone moves. */
function substance(view: NodeView): unknown {
  const { electionElapsed, heartbeatElapsed, asOf, log, pairs, ...rest } = view;
  return { ...rest, pairs: [...pairs], log: { snapshot: log.snapshot, entries: entriesOf(log) } };
}

/** Did anything come of the frame? A timer that merely counted changes nothing. */
function isQuiet(frame: Frame, before: Frame): boolean {
  if (frame.event.type !== 'timer' || frame.facts.length > 0 || frame.flights.some((flight) => flight.sentIn === frame.number))
    return false;
  const { node: id } = frame.event;
  return JSON.stringify(substance(frame.nodes[id - 1] as NodeView)) === JSON.stringify(substance(before.nodes[id - 1] as NodeView));
}

interface Happening {
  readonly time: number;
  readonly type: string;
  readonly node: number;
  readonly seen: unknown;
  readonly messages: readonly number[];
}

function happenings(run: LocalRun, until: number): readonly Happening[] {
  const list: Happening[] = [];
  run.frames.forEach((frame, i) => {
    const before = run.frames[i - 1];
    if (before === undefined || frame.event.type === 'origin' || frame.time > until || isQuiet(frame, before)) return;
    const { node: id, type } = frame.event;
    const view = frame.nodes[id - 1];
    const sent = frame.flights.filter((flight) => flight.sentIn === frame.number).map((flight) => flight.id);
    list.push({ time: frame.time, type, node: id, seen: view && substance(view), messages: sent });
  });
  return list;
}

/** Commands go in after so many arrivals, which are the same however ticks are given. */
function playByArrivals(setup: ClusterSetup, seed: number, list: readonly Step[], eagerTicks: boolean): LocalRun {
  const run = new LocalRun(setup, seed, { eagerTicks });
  let left = list;
  let arrivals = 0;
  while (run.head.time < 700_000 && run.step() !== undefined) {
    if (run.head.event.type !== 'deliver') continue;
    arrivals += 1;
    while (left[0] !== undefined && left[0].wait <= arrivals) {
      run.act(left[0].command);
      left = left.slice(1);
    }
  }
  return run;
}

test('ticks that are given only when they matter come to the same as ticks one by one', async () => {
  await fc.assert(
    fc.property(setups, seeds, steps, (setup, seed, list) => {
      const slow = { ...setup, electionTick: 15, heartbeatTick: 5, tick: 10_000 };
      const inOrder = list.toSorted((a, b) => a.wait - b.wait);
      const [lazy, eager] = [false, true].map((eagerTicks) => happenings(playByArrivals(slow, seed, inOrder, eagerTicks), 690_000));
      expect(eager).toEqual(lazy);
    }),
    { numRuns: sampleSize(60, 15) },
  );
}, 120_000);
