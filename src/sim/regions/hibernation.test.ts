/** Regions with nothing to do sleep: what that saves, what wakes them, and its price. */
import { expect, test } from 'vitest';
import type { NodeId } from '#raft';
import { withPrematureHibernation } from '#testkit/node/groups/hibernation';
import type { Command } from '../command.ts';
import type { Frame } from '../frame.ts';
import { LocalRun } from '../local-run.ts';
import { leaderOf } from '../role.ts';
import { type ClusterSetup, DEFAULT_SETUP } from '../setup.ts';
import { regionFrame } from './region-frame.ts';

/** TiKV's options, ten times as fast. */
const SLEEPY: ClusterSetup = {
  ...DEFAULT_SETUP,
  voters: 3,
  tick: 100_000,
  electionTick: 10,
  heartbeatTick: 2,
  preVote: true,
  checkQuorum: true,
  callTimeout: 10_000_000,
  epochs: true,
  hibernate: true,
  regions: [{ from: 'a', on: [1, 2, 3] }],
};
const MINUTE = 60_000_000;

function until(run: LocalRun, is: (frame: Frame) => boolean): Frame {
  for (let step = 0; step < 5_000 && !is(run.head); step += 1) run.step();
  return is(run.head) ? run.head : expect.unreachable();
}

const members = (frame: Frame) => regionFrame(frame, 1).nodes;
const asleep = (frame: Frame) => members(frame).flatMap(({ id, health, member }) => (health === 'up' && member?.isAsleep ? [id] : []));
const put = (node: NodeId): Command => ({ type: 'request', node, op: { type: 'put', key: 'k', value: '1' } });

function allAsleep(): { readonly run: LocalRun; readonly leader: NodeId; readonly others: readonly NodeId[] } {
  const run = new LocalRun(SLEEPY, 2);
  const frame = until(run, (each) => asleep(each).length === 3);
  const leader = leaderOf(regionFrame(frame, 1))?.id ?? expect.unreachable();
  return { run, leader, others: [1, 2, 3].filter((id) => id !== leader) };
}

test('a region with nothing to do stops its clocks: nothing happens any more, for as long as nobody asks', () => {
  const { run } = allAsleep();
  expect(run.due()).toBeUndefined();
  expect(members(run.head).map(({ log, commit }) => log.length + log.snapshot.index - commit)).toEqual([0, 0, 0]);
});

test('a write wakes it, wherever it is asked, and then it sleeps again', () => {
  for (const at of [0, 1]) {
    const { run, leader, others } = allAsleep();
    run.act(put([leader, others[0] ?? 0][at] ?? 0), run.head.time + MINUTE);
    const done = until(run, (frame) => members(frame).every(({ pairs }) => pairs.has('k')));
    expect(done.time).toBeLessThan(MINUTE + 3_000_000);
    expect(asleep(until(run, (frame) => asleep(frame).length === 3))).toEqual([1, 2, 3]);
    expect(run.head.regions?.flatMap(({ violations }) => violations)).toEqual([]);
    expect(members(run.head).map(({ term }) => term)).toEqual([6, 6, 6]);
  }
});

test('a dead leader is noticed by nobody, until a follower is asked: then there is a new one within two election timeouts', () => {
  const { run, leader, others } = allAsleep();
  run.act({ type: 'crash', node: leader });
  expect(run.due()).toBeUndefined();
  const asked = run.act(put(others[0] ?? 0), 10 * MINUTE);
  const led = until(run, (frame) => others.includes(leaderOf(regionFrame(frame, 1))?.id ?? 0));
  expect(led.time - asked.time).toBeLessThan(2 * 2 * SLEEPY.electionTick * SLEEPY.tick);
  until(run, (frame) => others.every((id) => members(frame)[id - 1]?.pairs.has('k')));
});

/** One follower hears its leader and answers, but gets no entries: five election timeouts later. */
function withHungryFollower(): LocalRun {
  const { run, leader, others } = allAsleep();
  run.act({ type: 'filter', from: leader, to: others[0] ?? 0, both: false, drop: ['MsgApp'], hold: [] });
  const { time } = run.act(put(leader));
  while (run.head.time < time + 5_000_000 && run.step() !== undefined);
  return run;
}

test('a leader does not sleep while a follower that it hears lacks entries; if it does, the run says so', () => {
  const properties = ({ head }: LocalRun) => head.regions?.flatMap(({ violations }) => violations.map(({ property }) => property));
  const run = withHungryFollower();
  expect([asleep(run.head), properties(run)]).toEqual([[], []]);
  expect(properties(withPrematureHibernation(withHungryFollower))?.[0]).toBe('sleeps-complete');
});
