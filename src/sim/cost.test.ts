/** What small inputs can cost, by count: they are small enough for any link, and took the page away before. */
import { expect, test } from 'vitest';
import type { Command } from './command.ts';
import { BYTES } from './cost.ts';
import { LocalRun } from './local-run.ts';
import { run, settledRun, until } from './run.testkit.ts';
import { DEFAULT_SETUP, LIMITS } from './setup.ts';

const MACHINES = 101;
const WAYS = MACHINES * (MACHINES - 1);
const ids = Array.from({ length: MACHINES }, (_, i) => i + 1);
/** Each message once, and each way once. */
const ONE_LOOK = 2 * LIMITS.flights + WAYS;

test('a change of all links looks at each message once, with as many machines and messages as there may be', () => {
  const world = run({ voters: MACHINES, latency: LIMITS.micros, jitter: 0, duplicate: 1_000, heartbeatTick: 1, electionTick: 100 });
  // The commands below add no message, so the run stays just below the limit.
  while (world.cost.mostFlights < LIMITS.flights - 2 * MACHINES) world.step();
  const [left, right] = [ids.slice(0, 50), ids.slice(50)];
  for (const command of [
    { type: 'partition', groups: [left, right] },
    { type: 'heal-all' },
    { type: 'hold-all', on: true },
    { type: 'hold-all', on: false },
    { type: 'partition', groups: ids.map(() => left) },
    { type: 'topology', cut: ids.flatMap((from) => ids.map((to) => [from, to] as const)) },
  ] as const) {
    const before = world.cost.touched;
    world.act(command);
    expect({ command: command.type, touched: world.cost.touched - before }).toSatisfy(({ touched }) => touched > 0 && touched <= ONE_LOOK);
  }
});

test('where many groups are on these machines a change of links is worked out once for all, and new groups have it too', async () => {
  const [all, keys] = [ids.slice(0, 50), Array.from({ length: LIMITS.regions - 1 }, (_, i) => `k${String(i).padStart(2, '0')}`)];
  const cluster = { ...DEFAULT_SETUP, voters: MACHINES, regions: keys.map((from) => ({ from, on: [1, 2, 3] })) };
  const world = new LocalRun(cluster, 1);
  world.step();
  const doneOnce = (command: Command) => {
    const before = world.cost.touched;
    const { regions = [] } = world.act(command);
    expect(world.cost.touched - before).toBeLessThanOrEqual(WAYS);
    expect(new Set(regions.map(({ links }) => links)).size).toBe(1);
  };
  doneOnce({ type: 'partition', groups: [all, ids.slice(50)] });
  world.act({ type: 'split', node: 1, key: 'k000' });
  doneOnce({ type: 'hold-all', on: true });
  doneOnce({ type: 'heal-all' });
  expect(world.head.regions).toHaveLength(LIMITS.regions);
});

test.each([{ liveness: true }, { placement: true }])(
  'what many machines tell each other between two events is counted: %o',
  async (watch) => {
    const cluster = {
      ...DEFAULT_SETUP,
      voters: MACHINES,
      epochs: true,
      hibernate: true,
      ...watch,
      regions: [{ from: 'a', on: [1, 2, 3] }],
    };
    const world = new LocalRun(cluster, 1);
    let before = 0;
    while (world.head.support === undefined && world.head.placement === undefined) {
      before = world.cost.kept;
      world.step();
    }
    const { support, placement } = world.head;
    const told = support?.sent ?? placement?.machines ?? [];
    expect(told.length).toBeGreaterThanOrEqual(MACHINES);
    expect(world.cost.kept - before).toBeGreaterThanOrEqual(told.length * BYTES.reference);
  },
);

test('a run ends at the limit on messages in flight, and has discarded none', () => {
  const world = run({ voters: MACHINES, latency: LIMITS.micros });
  while (world.limitReached() === undefined) world.step();
  const { flights } = world.head;
  expect(world.limitReached()).toBe('limit-flights');
  expect(flights.length).toBeGreaterThanOrEqual(LIMITS.flights);
  expect(flights.length).toBe((MACHINES - 1) * new Set(flights.map(({ sentIn }) => sentIn)).size);
  expect(() => world.step()).toThrow('the limit of 50000 messages in flight');
  expect(() => world.act({ type: 'drop-all' })).toThrow('messages in flight');
});

test('with thousands of messages in flight, a frame costs far less than a copy of their list', () => {
  const world = run({ latency: LIMITS.micros, heartbeatTick: 1, duplicate: 1_000 });
  while (world.head.flights.length < 8_000) world.step();
  const [before, first] = [world.cost.kept, world.head.number];
  world.runTo(first + 100);
  const each = (world.cost.kept - before) / 100;
  expect(each).toBeGreaterThan(BYTES.flightList);
  expect(each).toBeLessThan(0.1 * 8_000 * BYTES.reference);
  expect(world.limitReached()).toBeUndefined();
});

test('the store that a frame shows anew is counted by its pairs', () => {
  const { world } = settledRun({ voters: 1 });
  const costOf = (key: string) => {
    const before = world.cost.kept;
    world.act({ type: 'request', node: 1, op: { type: 'put', key, value: '1' } });
    until(world, ({ nodes }) => nodes[0]?.pairs.has(key) === true);
    return world.cost.kept - before;
  };
  const first = costOf('k0');
  for (let i = 1; i < 50; i++) costOf(`k${i}`);
  expect(costOf('k50') - first).toBe(50 * BYTES.pair);
});

test('what a new message carries is counted with it', () => {
  const world = run({ snapshotEvery: 3, catchUpEntries: 0, segmentBytes: 4_096 }, 5);
  let carried = 0;
  for (let i = 0; i < 2_000; i++) {
    const before = world.cost.kept;
    if (i % 50 === 0) world.act({ type: 'request', node: 1 + ((i / 50) % 5), op: { type: 'put', key: 'x', value: `${i}` } });
    else if (i % 400 === 10) world.act({ type: 'crash', node: 3 });
    else if (i % 400 === 310) world.act({ type: 'restart', node: 3 });
    else world.step();
    const sent = world.head.flights.filter(({ sentIn }) => sentIn === world.head.number).map(({ message }) => message);
    const entries = sent.reduce((sum, each) => sum + each.entries.length, 0);
    const snapshots = sent.reduce((sum, { snapshot }) => sum + (snapshot?.data?.length ?? 0), 0);
    const least = sent.length * BYTES.flight + entries * BYTES.entry + snapshots;
    expect(world.cost.kept - before).toBeGreaterThanOrEqual(least);
    carried += snapshots;
  }
  expect(carried).toBeGreaterThan(0);
});

test('an ordinary run can be as long as runs may be before its frames keep too much', () => {
  const world = run();
  world.runTo(5_000);
  expect((world.cost.kept / 5_000) * LIMITS.frames).toBeLessThan(LIMITS.keptBytes / 4);
});
