/** A machine whose disk hangs while it saves a Ready: in etcd ticks and saves are work of one loop, so its clock stands still meanwhile. */
import { expect, test } from 'vitest';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { settledRun, until } from '#testkit/sim/run';
import { LocalRun } from '../local-run.ts';
import { type ClusterSetup, DEFAULT_SETUP } from '../setup.ts';

const HANGS = 2_000_000;

/** A leader that saves for two seconds, cut off from the others. */
function hanging(setup: Partial<ClusterSetup>) {
  const { world, leader } = settledRun({ voters: 3, checkQuorum: true, ...setup });
  world.act({ type: 'flush-latency', node: leader, micros: HANGS });
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '2' } });
  world.act({ type: 'partition', groups: [[leader], [1, 2, 3].filter((id) => id !== leader)] });
  const from = world.head;
  const one = () => world.head.nodes[leader - 1] ?? expect.unreachable();
  const ownTimers = () => world.frames.slice(from.number).filter(({ event }) => event.type === 'timer' && event.node === leader);
  return { world, from, one, ownTimers };
}

test('its clock does not tick: no heartbeat, no quorum check, until the write is done', () => {
  const { world, from, one, ownTimers } = hanging({ ticksWaitForDisk: true });
  until(world, ({ time }) => time >= from.time + HANGS / 2);
  expect([one().state, one().saving, ownTimers()]).toEqual(['StateLeader', true, []]);
  // Two leaders: the others do not wait.
  expect(world.head.nodes.filter(({ state }) => state === 'StateLeader')).toHaveLength(2);
  const done = until(world, () => !one().saving);
  expect(done.time).toBeGreaterThanOrEqual(from.time + HANGS);
  until(world, () => one().state === 'StateFollower');
  expect(world.head.facts.map(({ type }) => type)).toContain('QuorumLost');
});

test('in runs from before this option, and with asynchronous storage writes, it goes on ticking', () => {
  for (const setup of [{}, { ticksWaitForDisk: true, asyncStorageWrites: true }]) {
    const { world, from, one, ownTimers } = hanging(setup);
    until(world, () => one().state === 'StateFollower');
    expect(world.head.time).toBeLessThan(from.time + HANGS);
    expect(ownTimers().length).toBeGreaterThan(0);
  }
});

test('one tick waits, as in Go’s ticker: a leader whose disk is never idle still sends heartbeats', () => {
  const { world, leader } = settledRun({ voters: 3, ticksWaitForDisk: true, flushLatency: 20_000, heartbeatTick: 5 });
  const put = () => world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
  const beats = () => world.head.flights.some(({ message }) => message.type === 'MsgHeartbeat' && message.from === leader);
  put();
  until(world, () => !beats());
  for (let writes = 0; writes < 40 && !beats(); writes++) {
    // The next write is there before this one is done.
    put();
    until(world, ({ event }) => event.type === 'stored' && event.node === leader);
    expect(world.head.nodes[leader - 1]?.saving).toBe(true);
  }
  expect(beats()).toBe(true);
});

test('an etcd leader with an idle terminal has no timer events while it saves', () => {
  const world = new LocalRun({ ...DEFAULT_SETUP, voters: 3, etcd: true, ticksWaitForDisk: true }, 1, WITH_PROGRAMS);
  const leader = until(world, ({ time }) => time >= 1_000_000).nodes[0]?.lead ?? expect.unreachable();
  world.act({ type: 'flush-latency', node: leader, micros: HANGS });
  const follower = leader === 1 ? 2 : 1;
  world.act({ type: 'run', node: follower, line: 'etcdctl put a 1' });
  const start = until(world, ({ nodes }) => nodes[leader - 1]?.saving === true);
  until(world, ({ event }) => event.type === 'stored' && event.node === leader);
  const timers = world.frames.slice(start.number + 1).filter(({ event }) => event.type === 'timer' && event.node === leader);
  expect(world.head.time - start.time).toBeGreaterThanOrEqual(HANGS);
  expect(timers.map(({ time }) => time)).toEqual([]);
});

test('etcdctl times out while the etcd server on its machine is still saving', () => {
  const world = new LocalRun({ ...DEFAULT_SETUP, voters: 1, etcd: true, ticksWaitForDisk: true }, 1, WITH_PROGRAMS);
  until(world, ({ nodes }) => nodes[0]?.state === 'StateLeader');
  world.act({ type: 'flush-latency', node: 1, micros: HANGS });
  world.act({ type: 'run', node: 1, line: 'etcdctl --command-timeout=1s put a 1' });
  const end = until(world, ({ facts }) => facts.some(({ type }) => type === 'JobEnded'));
  expect(end.facts).toContainEqual(expect.objectContaining({ text: 'Error: context deadline exceeded\n' }));
  expect(end.event.type).toBe('timer');
  expect(end.nodes[0]?.saving).toBe(true);
});
