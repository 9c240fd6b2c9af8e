/** How heartbeats of many groups travel between the same machines: fewer packets, the same messages. */
import { expect, test } from 'vitest';
import type { HeartbeatWay } from '../command.ts';
import type { Flight, Frame } from '../frame.ts';
import { LocalRun } from '../local-run.ts';
import { leaderOf } from '../role.ts';
import { type ClusterSetup, DEFAULT_SETUP, LIMITS } from '../setup.ts';

/** TiKV's timing: a tick of 1 s, a heartbeat every other one. As many regions as a run may have, on three of four machines each. */
const IDLE: ClusterSetup = {
  ...DEFAULT_SETUP,
  voters: 4,
  tick: 1_000_000,
  electionTick: 10,
  heartbeatTick: 2,
  regions: Array.from({ length: LIMITS.regions }, (_, at) => ({
    from: String.fromCharCode(97 + (at >> 3), 97 + (at & 7)),
    on: [0, 1, 2].map((next) => ((at + next) % 4) + 1),
  })),
};
const SECONDS = 2;

const sentIn = ({ regions = [], number }: Frame): readonly Flight[] =>
  regions.flatMap((own) => (own.number === number ? own.flights.filter((flight) => flight.sentIn === number) : []));

/** Of some idle seconds, a second: messages, packets, and the packets that there are if all wait for the next half tick. */
function traffic(run: LocalRun, way: HeartbeatWay) {
  const { time, number } = run.act({ type: 'heartbeats', way });
  const end = time + SECONDS * 1_000_000;
  while ((run.due() ?? end) < end) run.step();
  const sent = run.frames.slice(number + 1).flatMap(sentIn);
  const halfTicks = sent.map(({ message: { from, to, type }, sentAt }) => `${from} ${to} ${type} ${Math.floor(sentAt / 500_000)}`);
  return {
    messages: sent.length / SECONDS,
    packets: new Set(sent.map(({ bundle }) => bundle)).size / SECONDS,
    halfTicks: new Set(halfTicks).size / SECONDS,
  };
}

/** The same run with 1,000 regions: 2,001 packets a second alone, 1,914 in bundles, 52 collected (48, and what leaves after the end). */
test('packets a second by the way that heartbeats travel: a message each, hardly fewer in bundles, and one a half tick if collected', () => {
  const run = new LocalRun(IDLE, 1, { watched: false });
  while (!(run.head.regions ?? []).every((own) => leaderOf(own) !== undefined)) run.step();
  traffic(run, 'alone');
  const [alone, bundled, collected] = (['alone', 'bundled', 'collected'] as const).map((way) => traffic(run, way));
  // Two followers of each region, a heartbeat and an answer every other second.
  for (const { messages } of [alone, bundled, collected].flatMap((each) => each ?? []))
    expect(Math.abs(messages - 2 * LIMITS.regions)).toBeLessThan(12);
  expect(alone?.packets).toBe(alone?.messages);
  expect(bundled?.packets).toBeGreaterThan(110);
  expect(collected?.packets).toBe(collected?.halfTicks);
  // Twelve pairs of machines, heartbeats and answers, every half tick, and the one after the end.
  expect(collected?.packets).toBeLessThanOrEqual((12 * 2 * (2 * SECONDS + 1)) / SECONDS);
  expect(collected?.packets).toBeGreaterThan(38);
});

test('heartbeats that wait for their packet go with the process that would have sent them', () => {
  const run = new LocalRun({ ...IDLE, regions: IDLE.regions.slice(0, 2), heartbeats: 'collected' }, 1);
  const waiting = ({ regions = [], time }: Frame) => regions.flatMap(({ flights }) => flights.filter(({ sentAt }) => sentAt > time));
  while (waiting(run.head).length === 0) run.step();
  const node = waiting(run.head)[0]?.message.from ?? 0;
  const frame = run.act({ type: 'crash', node });
  expect(waiting(frame).filter(({ message }) => message.from === node)).toEqual([]);
});
