import { expect, test } from 'vitest';
import type { Flight } from '#sim';
import { run, until } from '#testkit/sim/run';
import { flightPose } from './flight.ts';

const MOVING = { still: false };

function someFlight(): Flight {
  return until(run(), (frame) => frame.flights.length > 0).flights[0] as Flight;
}

test('a message is at its sender when sent, at its receiver when due, and in between in between', () => {
  const flight = someFlight();
  expect(flightPose(flight, flight.sentAt, MOVING).part).toBe(0);
  expect(flightPose(flight, flight.due, MOVING).part).toBe(1);
  const half = (flight.sentAt + flight.due) / 2;
  expect(flightPose(flight, half, MOVING).part).toBeCloseTo(0.5);
  expect(flightPose(flight, flight.due + 1_000, MOVING).part).toBe(1);
});

test('the same time gives the same place, whether played or scrubbed to', () => {
  const flight = someFlight();
  const there = [0.1, 0.7, 0.3].map((part) => flightPose(flight, flight.sentAt + part * (flight.due - flight.sentAt), MOVING).part);
  const back = [0.3, 0.7, 0.1]
    .map((part) => flightPose(flight, flight.sentAt + part * (flight.due - flight.sentAt), MOVING).part)
    .reverse();
  expect(there).toEqual(back);
});

test('a lost message fades at the wall and goes no further', () => {
  const flight: Flight = { ...someFlight(), status: 'lost', lostBy: 'cut' };
  const pose = flightPose(flight, flight.due, { still: false, lostAt: 0.4 });
  expect(pose.part).toBeCloseTo(0.4);
  expect(pose.opacity).toBeLessThan(0.2);
  expect(pose.crossed).toBe(true);
  const travel = flight.due - flight.sentAt;
  expect(flightPose(flight, flight.sentAt + travel * 0.3, { still: false, lostAt: 0.4 })).toMatchObject({
    part: expect.closeTo(0.3),
    opacity: 1,
    crossed: false,
  });
});

test('a held message rests, and one at the door of a paused node waits before it', () => {
  const flight = someFlight();
  const held = flightPose({ ...flight, status: 'held' }, flight.due, MOVING);
  expect(held).toEqual(flightPose({ ...flight, status: 'held' }, flight.sentAt, MOVING));
  expect(flightPose({ ...flight, status: 'waiting' }, flight.due, MOVING).part).toBeGreaterThan(0.8);
});

test('with reduced motion whatever flies stands where it left, clear of all words', () => {
  const flight = someFlight();
  expect(flightPose(flight, flight.sentAt, { still: true }).part).toBe(0);
  expect(flightPose(flight, flight.due, { still: true }).part).toBe(0);
});

test.each([0, 0.3, 0.8])('a message that is dropped or held after %s of its way is marked there at once', (part) => {
  for (const type of ['drop', 'hold'] as const) {
    const world = run();
    const flight = until(world, (frame) => frame.flights.length > 0).flights[0] as Flight;
    const time = Math.round(flight.sentAt + part * (flight.due - flight.sentAt));
    const frame = world.act({ type, message: flight.id }, time);
    const changed = frame.flights.find(({ id }) => id === flight.id) as Flight;
    expect(flightPose(changed, frame.time, MOVING)).toEqual({
      part: flightPose(flight, frame.time, MOVING).part,
      opacity: 1,
      crossed: type === 'drop',
    });
    if (type === 'drop') continue;
    const released = world.act({ type: 'release', message: flight.id }).flights.find(({ id }) => id === flight.id) as Flight;
    expect(flightPose(released, frame.time, MOVING).part).toBe(flightPose(changed, frame.time, MOVING).part);
    expect(flightPose(released, released.due, MOVING).part).toBe(1);
  }
});
