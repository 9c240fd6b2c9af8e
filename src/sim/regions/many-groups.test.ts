import { expect, test } from 'vitest';
import { LocalHost, type NodeInput, type NodeOutput } from '#node';
import type { NodeId } from '#raft';
import type { Command } from '../command.ts';
import type { Frame } from '../frame.ts';
import { leaderOf } from '../index.ts';
import { LocalRun } from '../local-run.ts';
import { type ClusterSetup, DEFAULT_SETUP, nodeConfig, regionSetup } from '../setup.ts';
import { Simulation } from '../simulation.ts';
import type { SimEvent, World } from '../world-types.ts';
import { ManyGroups, seedOfRegion } from './groups.ts';
import { regionFrame } from './region-frame.ts';

/** Four nodes, region 1 on 1, 2, 3 and region 2 on 1, 3, 4. */
const TWO: ClusterSetup = {
  ...DEFAULT_SETUP,
  voters: 4,
  regions: [
    { from: 'a', on: [1, 2, 3] },
    { from: 'm', on: [1, 3, 4] },
  ],
};
const TWELVE: ClusterSetup = {
  ...DEFAULT_SETUP,
  voters: 4,
  flushLatency: 10_000,
  flushJitter: 0,
  regions: [...'abcdefghijkl'].map((from, at) => ({ from, on: [0, 1, 2].map((next) => ((at + next) % 4) + 1) })),
};

const put = (key: string, node: NodeId = 1): Command => ({ type: 'request', node, op: { type: 'put', key, value: '1' } });
const inRegion = (run: LocalRun, region: number): Frame => regionFrame(run.head, region);

function played(setup: ClusterSetup, seed: number, until: number): LocalRun {
  const run = new LocalRun(setup, seed);
  while ((run.due() ?? until) < until) run.step();
  return run;
}

/** Machines with one group each: as many hosts as there are members. */
class Apart {
  private readonly hosts = new Map<string, LocalHost>();

  ask(region: number, node: NodeId, input: NodeInput): NodeOutput {
    const { groups: _, ...config } = nodeConfig(regionSetup(TWO, region), node);
    const host = this.hosts.get(`${region} ${node}`) ?? new LocalHost(config);
    this.hosts.set(`${region} ${node}`, host);
    return host.handle(input);
  }
}

const ACTS: readonly Command[] = [
  { type: 'crash', node: 1 },
  { type: 'restart', node: 1 },
  { type: 'cut', from: 3, to: 1, both: true },
];
/** An act each so many microseconds. */
const PACE = 700_000;

/** Both worlds are asked the same at the same times. */
function frames(world: World, answer: (event: SimEvent) => NodeOutput | undefined): readonly Frame[] {
  const waiting = [...ACTS];
  const made: Frame[] = [];
  for (let acts = 1; (made.at(-1)?.time ?? 0) < 4_000_000;) {
    if ((world.peek()?.time ?? 0) >= acts * PACE && waiting.length > 0) world.act(waiting.shift() ?? expect.unreachable(), acts++ * PACE);
    const event = world.next() ?? expect.unreachable();
    made.push(world.settle(event, answer(event)));
  }
  return made;
}

test.each([1, 2, 3])('regions that share neither disks nor connections are as many runs of one region, frame by frame: seed %i', (seed) => {
  const machines = new Apart();
  const together = frames(new ManyGroups(TWO, seed, { apart: true }), ({ node, input }) => {
    const groups = (input?.groups ?? []).map(({ region, input: own }) => ({ region, output: machines.ask(region, node, own) }));
    return groups[0] && { ...groups[0].output, groups };
  });
  for (const region of [1, 2]) {
    const own = together.map((frame) => regionFrame(frame, region)).filter(({ event }) => event.type !== 'elsewhere');
    const lone = new Apart();
    const simulation = new Simulation(regionSetup(TWO, region), seedOfRegion(seed, region));
    const alone = frames(simulation, ({ node, input }) => input && lone.ask(region, node, input));
    expect(own.length).toBeGreaterThan(300);
    expect(own.map(({ hash }) => hash)).toEqual(alone.slice(0, own.length).map(({ hash }) => hash));
  }
});

test('machine 1 runs two cores, one in each group: two leaders at once, and an index of its own in each', () => {
  const run = played(TWO, 4, 2_000_000);
  run.act(put('b'));
  run.act(put('t'));
  run.runTo(run.head.number + 200);
  const [first, second] = [inRegion(run, 1), inRegion(run, 2)];
  expect(first.nodes.map(({ conf, health }) => [conf.voters, health])).toEqual([
    [[1, 2, 3], 'up'],
    [[1, 2, 3], 'up'],
    [[1, 2, 3], 'up'],
    [[], 'down'],
  ]);
  expect(second.nodes[0]?.conf.voters).toEqual([1, 3, 4]);
  expect([leaderOf(first)?.id, leaderOf(second)?.id]).not.toContain(undefined);
  expect([first, second].map(({ nodes }) => [nodes[0]?.commit, [...(nodes[0]?.pairs ?? [])]])).toEqual([
    [2, [['b', '1']]],
    [2, [['t', '1']]],
  ]);
});

test('a crash takes the machine from all its groups in one frame, and each goes on with the members it has', () => {
  const run = played(TWO, 4, 2_000_000);
  const frame = run.act({ type: 'crash', node: 1 });
  expect(frame.regions?.map(({ nodes, event }) => [nodes[0]?.health, event.type])).toEqual(Array(2).fill(['down', 'command']));
  const later = frame.time + 2_000_000;
  while ((run.due() ?? later) < later) run.step();
  run.act({ type: 'restart', node: 1 });
  run.runTo(run.head.number + 500);
  for (const region of [1, 2]) {
    const { nodes, violations } = inRegion(run, region);
    const leader = leaderOf({ nodes })?.id;
    expect(leader).not.toBe(1);
    expect(nodes[0]).toMatchObject({ health: 'up', lead: leader });
    expect(violations).toEqual([]);
  }
});

test('a member that stops itself takes the process with it, and so the members of the other groups', () => {
  const run = played(TWO, 4, 2_000_000);
  run.act({ type: 'fail-flush', node: 1 });
  run.act(put('b'));
  while (run.head.regions?.[0]?.nodes[0]?.health === 'up') run.step();
  expect(run.head.regions?.map(({ nodes }) => nodes[0]?.failure)).toEqual(Array(2).fill({ code: 'flush-failed' }));
});

test('one sync for all: twelve regions written to at one moment wait for two syncs of each disk, and for nine with a sync each', () => {
  const syncs = (setup: ClusterSetup) => {
    const run = played(setup, 1, 3_000_000);
    const { time } = run.head;
    for (const { from } of setup.regions)
      run.act(put(from, leaderOf(inRegion(run, setup.regions.findIndex((each) => each.from === from) + 1))?.id));
    const ends = new Set<number>();
    while (run.head.time < time + 200_000) {
      const { event, time: now } = run.step() ?? expect.unreachable();
      const acting = run.head.regions?.find(({ number }) => number === run.head.number) ?? expect.unreachable();
      if (acting.event.type === 'stored' && acting.event.node === 1) ends.add(now);
      expect(event.type).not.toBe('origin');
    }
    return ends.size;
  };
  expect(syncs(TWELVE)).toBeLessThanOrEqual(4);
  expect(syncs({ ...TWELVE, syncEachRegion: true })).toBeGreaterThanOrEqual(9);
});

test('what leaves a machine for another at one moment is one bundle, and arrives as one', () => {
  const run = played(TWELVE, 1, 3_000_000);
  for (const { from } of TWELVE.regions) run.act(put(from));
  const bundles = new Map<number, Map<string, Set<number>>>();
  for (let step = 0; step < 500; step++) {
    run.step();
    for (const [region, { flights }] of (run.head.regions ?? []).entries()) {
      for (const { bundle = 0, message, due, status } of flights) {
        if (status !== 'flying') continue;
        const way = `${message.from}-${message.to}-${due}`;
        const found = bundles.get(bundle) ?? new Map<string, Set<number>>();
        found.set(way, (found.get(way) ?? new Set()).add(region));
        bundles.set(bundle, found);
      }
    }
  }
  expect([...bundles.values()].every((ways) => ways.size === 1)).toBe(true);
  expect([...bundles.values()].some((ways) => [...ways.values()].some((regions) => regions.size > 1))).toBe(true);
});
