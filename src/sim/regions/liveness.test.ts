/** Nodes keep watch for the regions that sleep on them: what that costs, and who is woken when. */
import { expect, test } from 'vitest';
import type { NodeId } from '#raft';
import type { Frame } from '../frame.ts';
import { LocalRun } from '../local-run.ts';
import { leaderOf } from '../role.ts';
import { type ClusterSetup, DEFAULT_SETUP } from '../setup.ts';

/** CockroachDB's timing: a heartbeat and a round a second. Its election timeouts are shorter, of 4 ticks. */
const WATCHED: ClusterSetup = {
  ...DEFAULT_SETUP,
  voters: 4,
  tick: 500_000,
  electionTick: 10,
  heartbeatTick: 2,
  preVote: true,
  checkQuorum: true,
  epochs: true,
  hibernate: true,
  liveness: true,
  regions: Array.from({ length: 12 }, (_, at) => ({
    from: String.fromCharCode(97 + at),
    on: [0, 1, 2].map((next) => ((at + next) % 4) + 1),
  })),
};
const SECOND = 1_000_000;
const TIMEOUT = 2 * WATCHED.electionTick * WATCHED.tick;

function until(run: LocalRun, is: (frame: Frame) => boolean): Frame {
  for (let step = 0; step < 20_000 && !is(run.head); step += 1) run.step();
  return is(run.head) ? run.head : expect.unreachable();
}

const isAllAsleep = ({ regions = [] }: Frame) =>
  regions.every(({ nodes }) => nodes.every(({ health, member }) => health !== 'up' || member === undefined || member.isAsleep === true));
const leaders = ({ regions = [] }: Frame) => regions.map((own) => leaderOf(own)?.id ?? 0);

/** Of each member that its node has woken after that frame: when, which, and for the silence of which other node. */
function alarms(run: LocalRun, after: number): readonly { readonly time: number; readonly node: NodeId; readonly peer: NodeId }[] {
  return run.frames.slice(after + 1).flatMap(({ regions = [], number, time }) => {
    const event = regions.find((own) => own.number === number)?.event;
    return event?.type === 'feedback' ? [{ time, node: event.node, peer: event.peer }] : [];
  });
}

function allAsleep(setup = WATCHED): LocalRun {
  const run = new LocalRun(setup, 3);
  until(run, (frame) => frame.time > TIMEOUT && isAllAsleep(frame));
  return run;
}

test.each([12, 1])('%i sleeping regions: the nodes exchange 24 messages a second, and the regions none', (count) => {
  const run = allAsleep({ ...WATCHED, regions: WATCHED.regions.slice(0, count) });
  const { number, time } = run.head;
  until(run, (frame) => frame.time >= time + 10 * SECOND);
  const frames = run.frames.slice(number + 1);
  expect(new Set(frames.map(({ event }) => event.type))).toEqual(new Set(['elsewhere']));
  expect(frames.reduce((sum, { support }) => sum + (support?.sent.length ?? 0), 0) / frames.length).toBe(24);
  expect(frames.at(-1)?.support?.ended).toEqual([]);
});

test('a dead leader of sleeping regions is noticed within three seconds, and each has a new one though nobody asks', () => {
  const run = allAsleep();
  const [dead = 0] = leaders(run.head);
  const led = leaders(run.head).flatMap((leader, at) => (leader === dead ? [at] : []));
  const { time, number } = run.act({ type: 'crash', node: dead });
  const elected = until(run, (frame) => led.every((at) => ![0, dead].includes(leaders(frame)[at] ?? 0)));
  const [first] = alarms(run, number);
  expect(first?.peer).toBe(dead);
  expect((first?.time ?? 0) - time).toBeLessThanOrEqual(3 * SECOND);
  expect(elected.time - time).toBeLessThan(3 * SECOND + 2 * TIMEOUT);
  // Nobody else was disturbed.
  for (const [at, own] of (elected.regions ?? []).entries()) if (!led.includes(at)) expect(own.number).toBeLessThanOrEqual(number);
  until(run, isAllAsleep);
});

test('one way is cut: who no longer gets the requests wakes, and leads or follows again when the link is whole', () => {
  const run = allAsleep({ ...WATCHED, regions: WATCHED.regions.slice(0, 1) });
  const [leader = 0] = leaders(run.head);
  const other = leader === 1 ? 2 : 1;
  const { number, time } = run.act({ type: 'cut', from: leader, to: other, both: false });
  until(run, (frame) => frame.time > time + 3 * SECOND);
  expect(alarms(run, number)).toEqual([{ time: expect.any(Number), node: other, peer: leader }]);
  expect(run.head.support?.ended).toEqual([[other, leader]]);
  run.act({ type: 'heal-all' });
  until(run, (frame) => frame.support?.ended.length === 0 && isAllAsleep(frame));
  expect(leaders(run.head)).not.toContain(0);
});

test('a leader that hears no answers any more wakes, and steps down', () => {
  const run = allAsleep({ ...WATCHED, regions: WATCHED.regions.slice(0, 1) });
  const [leader = 0] = leaders(run.head);
  const { number } = run.act({ type: 'partition', groups: [[leader]] });
  until(run, ({ regions = [] }) => regions[0]?.nodes[leader - 1]?.state !== 'StateLeader');
  expect(alarms(run, number).map(({ node }) => node)).toContain(leader);
});

test('support ends with the process that it was granted to: a node that is back at once wakes its regions, too', () => {
  const run = allAsleep();
  const [node = 0] = leaders(run.head);
  const { number, time } = run.act({ type: 'crash', node });
  run.act({ type: 'restart', node });
  until(run, (frame) => frame.time > time + SECOND);
  const woken = alarms(run, number);
  expect(woken.length).toBeGreaterThan(1);
  expect(new Set(woken.map(({ peer }) => peer))).toEqual(new Set([node]));
  until(run, (frame) => isAllAsleep(frame) && !leaders(frame).includes(0));
});
