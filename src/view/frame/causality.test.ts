/** Happens-before is checked against vector clocks, carried along message by message as a network would carry them. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runScenario } from '#scenario';
import type { Frame, FrameNumber } from '#sim';
import { randomScenario } from '#testkit/scenario/sample/random';
import { processorMillis } from '#testkit/sim/processor-time';
import { settledRun, until } from '#testkit/sim/run';
import { causesOf, effectsOf, extendCausality, future, past } from './causality.ts';

const FRAMES = 260;

type Clock = ReadonlyMap<string, number>;

function join(...clocks: readonly (Clock | undefined)[]): Map<string, number> {
  const all = new Map<string, number>();
  for (const clock of clocks) for (const [who, at] of clock ?? []) all.set(who, Math.max(at, all.get(who) ?? 0));
  return all;
}

/** Whose event a frame is: a machine's; a client's or a person's act on the network is a process of its own. */
function processOf({ event, number }: Frame): string {
  if (event.type === 'origin') return 'world';
  if (event.type === 'call-timeout') return `client ${number}`;
  return event.node === 0 ? `act ${number}` : `machine ${event.node}`;
}

/** The vector clock of each frame: machines, messages, calls and snapshots' reports carry clocks with them. */
function vectorClocks(frames: readonly Frame[]): readonly Clock[] {
  const clocks: Clock[] = [];
  const machines = new Map<string, Clock>();
  const messages = new Map<number, Clock>();
  const calls = new Map<number, Clock>();
  const snapshots = new Map<string, Clock>();
  for (const [number, frame] of frames.entries()) {
    const who = processOf(frame);
    const { event } = frame;
    const heard: (Clock | undefined)[] = [machines.get(who)];
    if (event.type === 'deliver') heard.push(messages.get(event.flight.id));
    if (event.type === 'call-timeout' || event.type === 'retry') heard.push(calls.get(event.call));
    if (event.type === 'feedback') heard.push(snapshots.get(`${event.ok ? 'arrived' : 'sent'} ${event.node} ${event.peer}`));
    if (event.type === 'command' && event.note === undefined && 'message' in event.command) heard.push(messages.get(event.command.message));
    const clock = join(...heard);
    clock.set(who, (clock.get(who) ?? 0) + 1);
    clocks.push(clock);
    if (who.startsWith('machine')) machines.set(who, clock);
    for (const { id } of frame.nodes) if (!machines.has(`machine ${id}`)) machines.set(`machine ${id}`, clock);
    const before = new Map((frames[number - 1]?.flights ?? []).map((flight) => [flight.id, flight]));
    for (const flight of frame.flights) {
      const was = before.get(flight.id);
      const { from, to, type } = flight.message;
      if (was === undefined) messages.set(flight.id, join(clock, messages.get(flight.copyOf)));
      if (was === undefined && type === 'MsgSnap') {
        snapshots.set(`sent ${from} ${to}`, clock);
        if (!snapshots.has(`arrived ${from} ${to}`)) snapshots.set(`arrived ${from} ${to}`, clock);
      }
      const moved = was !== undefined && was !== flight && (flight.status === 'flying' || flight.status === 'held');
      if (moved) messages.set(flight.id, join(clock, messages.get(flight.id)));
    }
    if (event.type === 'deliver' && event.flight.message.type === 'MsgSnap') {
      const { from, to } = event.flight.message;
      snapshots.set(`arrived ${from} ${to}`, clock);
      snapshots.set(`sent ${from} ${to}`, clocks[event.flight.sentIn] ?? clock);
    }
    for (const call of frame.calls) if (call.askedIn === number) calls.set(call.call, calls.get(call.call) ?? clock);
  }
  return clocks;
}

function reader(frames: readonly Frame[]): (number: number) => Frame {
  return (number) => frames[Math.min(number, frames.length - 1)] as Frame;
}

function index(frames: readonly Frame[]) {
  return extendCausality(undefined, reader(frames), frames.length - 1);
}

test('happens-before is what vector clocks say, on any run', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 2 ** 31 - 1 }), (seed) => {
      const { frames } = runScenario(randomScenario(seed), FRAMES);
      const causality = index(frames);
      const clocks = vectorClocks(frames);
      const before = (a: FrameNumber, b: FrameNumber) => {
        const who = processOf(frames[a] as Frame);
        return a !== b && (clocks[a]?.get(who) ?? 0) <= (clocks[b]?.get(who) ?? 0);
      };
      for (let b = 0; b < frames.length; b++) {
        const want = frames.map((_, a) => a).filter((a) => before(a, b));
        expect(
          [...past(causality, b)].sort((x, y) => x - y),
          `past of ${b}`,
        ).toEqual(want);
      }
      for (let a = 0; a < frames.length; a += 17) {
        const want = frames.map((_, b) => b).filter((b) => before(a, b));
        expect(
          [...future(causality, a)].sort((x, y) => x - y),
          `future of ${a}`,
        ).toEqual(want);
      }
    }),
    { numRuns: 60 },
  );
});

test('causes and effects are each other’s mirror', () => {
  const { frames } = runScenario(randomScenario(11), FRAMES);
  const causality = index(frames);
  for (const { number } of frames) {
    for (const cause of causesOf(causality, number)) expect(effectsOf(causality, cause.frame)).toContain(number);
    for (const effect of effectsOf(causality, number)) {
      expect(causesOf(causality, effect).map((cause) => cause.frame)).toContain(number);
    }
  }
});

test('who duplicates a message, or lets one go, has a part in its arrival; who only cuts another link has not', () => {
  const { world } = settledRun();
  const flight = until(world, (frame) => frame.flights.some(({ status }) => status === 'flying')).flights[0];
  const message = flight?.id ?? 0;
  const hold = world.act({ type: 'hold', message }).number;
  const cut = world.act({ type: 'cut', from: flight?.message.to ?? 1, to: flight?.message.from ?? 2, both: false }).number;
  const twin = world.act({ type: 'duplicate', message }).number;
  const release = world.act({ type: 'release', message }).number;
  until(world, ({ event }) => event.type === 'deliver' && event.flight.id === message, 9_999);
  const arrived = world.head.number;
  until(world, ({ event }) => event.type === 'deliver' && event.flight.copyOf === message, 9_999);
  const causality = index(world.frames);
  expect(causesOf(causality, arrived).map(({ kind, frame }) => [kind, frame])).toContainEqual(['act', release]);
  expect(past(causality, arrived).has(hold)).toBe(true);
  expect(past(causality, arrived).has(cut)).toBe(false);
  expect(past(causality, world.head.number).has(twin)).toBe(true);
  expect(past(causality, world.head.number).has(flight?.sentIn ?? 0)).toBe(true);
});

test('an index that grows with the run equals one made at the end, and a run that went another way is indexed anew', () => {
  const { world } = settledRun();
  world.runTo(world.head.number + 200);
  const read = reader(world.frames);
  let grown = extendCausality(undefined, read, 0);
  for (let head = 1; head <= world.head.number; head += 7) grown = extendCausality(grown, read, head);
  grown = extendCausality(grown, read, world.head.number);
  expect(grown).toEqual(index(world.frames));
  expect(extendCausality(grown, read, world.head.number)).toBe(grown);
  const other = settledRun({}, 9).world;
  expect(extendCausality(grown, reader(other.frames), other.head.number)).toEqual(index(other.frames));
});

test('a cone of 20,000 frames is a matter of milliseconds', async () => {
  const { world } = settledRun();
  world.runTo(20_000);
  let causality = index(world.frames.slice(0, 2));
  const making = await processorMillis(() => {
    causality = index(world.frames);
  });
  const looking = await processorMillis(() => {
    for (let i = 0; i < 10; i++) past(causality, 20_000 - i);
  });
  // Ten times what is measured on a slow machine: this must catch a square, not a slow day.
  expect(making, 'index').toBeLessThan(2_000);
  expect(looking / 10, 'cone').toBeLessThan(200);
});
