/** Store liveness and placement in one run. */
import { expect, test } from 'vitest';
import type { Frame } from '../frame.ts';
import { LocalRun } from '../local-run.ts';
import { leaderOf } from '../role.ts';
import { type ClusterSetup, DEFAULT_SETUP } from '../setup.ts';
import { labRules } from './placement/rules.ts';
import { withRandomFaults } from './random-faults.testkit.ts';

/** Six hibernating regions on four nodes. A round of either component is due every 40 ms. */
const BOTH: ClusterSetup = {
  ...DEFAULT_SETUP,
  voters: 4,
  tick: 20_000,
  electionTick: 10,
  heartbeatTick: 2,
  preVote: true,
  checkQuorum: true,
  epochs: true,
  hibernate: true,
  liveness: true,
  placement: true,
  regions: [...'abcdef'].map((from, at) => ({ from, on: [0, 1, 2].map((next) => ((at + next) % 4) + 1) })),
};
const ROUND = BOTH.tick * BOTH.heartbeatTick;
const REPAIR_DELAY = labRules(BOTH).down;

function runUntil(run: LocalRun, condition: (frame: Frame) => boolean): Frame {
  for (let step = 0; step < 20_000 && !condition(run.head); step += 1) run.step();
  return condition(run.head) ? run.head : expect.unreachable();
}

const leaders = ({ regions = [] }: Frame) => regions.map((region) => leaderOf(region));
const replicasOn = (frame: Frame, node: number) => leaders(frame).filter((leader) => leader?.conf.voters.includes(node)).length;
const violations = ({ regions = [] }: Frame) => regions.flatMap((region) => region.violations);

/** Every region has three voters and hibernates, and the driver has nothing to do. */
function isIdle(frame: Frame): boolean {
  const isAsleep = frame.regions?.every(({ nodes }) => nodes.every(({ health, member }) => health !== 'up' || member?.isAsleep));
  return isAsleep === true && frame.placement?.operators.length === 0 && leaders(frame).every((leader) => leader?.conf.voters.length === 3);
}

function idleRun(setup: ClusterSetup = BOTH): LocalRun {
  const run = new LocalRun(setup, 2);
  runUntil(run, isIdle);
  return run;
}

/** The replicas that liveness has woken after frame `after`, with the peer whose support expired. */
function wakeUps(run: LocalRun, after: number): readonly { readonly time: number; readonly peer: number }[] {
  return run.frames.slice(after + 1).flatMap(({ regions = [], number, time }) => {
    const region = regions.find((each) => each.number === number);
    return region?.event.type === 'feedback' && region.facts.some(({ type }) => type === 'WokeUp') ? { time, peer: region.event.peer } : [];
  });
}

test('after a crash, liveness wakes the regions that the node led, and placement then replaces its replicas', () => {
  const run = idleRun();
  const dead = leaders(run.head)[0]?.id ?? 0;
  const replicas = replicasOn(run.head, dead);
  const crash = run.act({ type: 'crash', node: dead });

  const elected = runUntil(run, (frame) => leaders(frame).every((leader) => leader !== undefined && leader.id !== dead));
  const [first] = wakeUps(run, crash.number);
  expect(first?.peer).toBe(dead);
  expect((first?.time ?? 0) - crash.time).toBeLessThanOrEqual(3 * ROUND);
  expect(elected.support?.ended).toEqual([1, 2, 3, 4].filter((node) => node !== dead).map((node) => [node, dead]));
  expect(replicasOn(elected, dead)).toBe(replicas);

  const repaired = runUntil(run, (frame) => isIdle(frame) && replicasOn(frame, dead) === 0);
  expect(repaired.time - crash.time).toBeGreaterThan(REPAIR_DELAY - ROUND);
  expect(repaired.placement?.ended.map(({ operator }) => operator.by)).toContain('repair');
  expect([1, 2, 3, 4].map((node) => replicasOn(repaired, node))).toEqual([1, 2, 3, 4].map((node) => (node === dead ? 0 : 6)));
  expect(violations(repaired)).toEqual([]);
});

test('without liveness those regions stay leaderless, so placement cannot repair them', () => {
  const run = idleRun({ ...BOTH, liveness: false });
  const { time } = run.act({ type: 'crash', node: leaders(run.head)[0]?.id ?? 0 });
  const later = runUntil(run, (frame) => frame.time > time + 4 * REPAIR_DELAY);
  expect(leaders(later)[0]).toBeUndefined();
});

test('each round belongs to one component, and liveness goes on while the driver is off', () => {
  const run = idleRun();
  const roundsIn = (duration: number) => {
    const { number, time } = run.head;
    while ((run.due() ?? Number.POSITIVE_INFINITY) < time + duration) run.step();
    const frames = run.frames.slice(number);
    const changes = (view: 'support' | 'placement') =>
      frames.filter((frame, at) => at > 0 && frame[view] !== frames[at - 1]?.[view]).length;
    return { frames: frames.length - 1, liveness: changes('support'), placement: changes('placement') };
  };
  expect(roundsIn(10 * ROUND)).toEqual({ frames: 20, liveness: 10, placement: 10 });
  run.act({ type: 'placement', reach: 'off' }, run.head.time + 1);
  expect(roundsIn(10 * ROUND)).toEqual({ frames: 10, liveness: 10, placement: 0 });
});

test('replicas that leave a node and return do not end its support, but a restart does', () => {
  const run = idleRun();
  const { number } = run.act({ type: 'placement', leaving: [3] });
  runUntil(run, (frame) => isIdle(frame) && replicasOn(frame, 3) === 0);
  run.act({ type: 'placement', leaving: [] });
  runUntil(run, (frame) => isIdle(frame) && replicasOn(frame, 3) > 2);
  expect(run.head.regions?.some(({ nodes }) => nodes[2]?.incarnation === 2)).toBe(true);
  expect(run.frames.slice(number).flatMap(({ support }) => support?.ended ?? [])).toEqual([]);

  run.act({ type: 'crash', node: 3 });
  const { support } = run.act({ type: 'restart', node: 3 });
  expect(runUntil(run, (frame) => frame.support !== support).support?.ended).toEqual([1, 2, 4].map((node) => [node, 3]));
});

test.each([1, 2, 3])('random faults, splits and moves violate no property (seed %i)', (seed) => {
  expect(withRandomFaults(seed, 60, { hibernate: true, liveness: true, placement: true }, () => {}).broken).toBeUndefined();
});
