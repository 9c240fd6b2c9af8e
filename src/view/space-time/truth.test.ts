/** Seeded runs with faults, manual mode and requests: the diagram never says anything untrue. The frames are the oracle. */
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { entryAt, nodeIn, roleOf } from '#sim';
import { messageShape } from '../frame/looks.ts';
import { narratedRun } from '../step/stories.testkit.ts';
import { randomRun } from '../summary/random-run.testkit.ts';
import { EN } from '../text/en.ts';
import { gridShape } from './drawing.ts';
import { diagramOf } from './model/build.ts';
import { gridOf, laneCentre } from './picture/grid.ts';
import { fitSpacing, layOut } from './picture/layout.ts';
import { pictureOf } from './picture/picture.ts';

const FIRST_SEED = 100 * (Number(process.env.FLOTILLA_SEED ?? 1) - 1) + 1;
const DETAILS = ['story', 'story', 'messages', 'all'] as const;

/**
 * Each run gives its whole story, and a random range with random detail. Every tenth has a shared lane.
 * In every fourth, no two frames share an object, so equal states are not identical.
 */
const CASES = Array.from({ length: 42 }, (_, i) => FIRST_SEED + i).flatMap((seed) => {
  const { run, world } = randomRun(seed, seed % 10 === 1 ? { voters: 11 } : {});
  const random = new Random(seed, 2);
  const last = 1 + random.below(world.head.number);
  const ranges = [
    { from: 0, to: world.head.number, detail: 'story' },
    { from: random.below(last), to: last, detail: DETAILS[random.below(DETAILS.length)] },
  ];
  const frames = seed % 4 === 3 ? world.frames.map((frame) => structuredClone(frame)) : world.frames;
  const shown = frames === world.frames ? run : narratedRun(run.setup(), frames);
  return ranges.map(({ from, to, detail }) => {
    const options = { detail, showsLastRound: seed % 3 === 0 };
    const diagram = diagramOf(shown, from, to, EN, options);
    return { name: `seed ${seed}, ${from} to ${to}, ${detail}`, run, frames, from, to, options, diagram };
  });
});

function fateOf(frames, { id, sentIn }, to) {
  const arrival = frames.slice(sentIn, to + 1).find(({ event }) => event.type === 'deliver' && event.flight.id === id);
  if (arrival !== undefined) return `arrives in ${arrival.number}`;
  const status = frames[to].flights.find((flight) => flight.id === id)?.status ?? 'lost';
  return status === 'held' ? 'waiting' : status;
}

function laidOut(diagram, axis, isDown) {
  const grid = gridOf({ ...gridShape(diagram, axis, isDown), room: 380 });
  return layOut(diagram, grid, EN, fitSpacing(diagram, grid, EN, axis, 900));
}

const isOwn = ({ lanes }, node) => lanes.own.includes(node);

test('each arrow is a real message, with its real ends and fate', () => {
  const fates = new Set();
  for (const { name, frames, to, diagram } of CASES) {
    for (const arrow of diagram.arrows) {
      for (const flight of arrow.flights) {
        const { from: sender, to: receiver } = flight.message;
        const fate = fateOf(frames, flight, to);
        const isBundled = !isOwn(diagram, sender) || !isOwn(diagram, receiver);
        const arrival = isBundled ? expect.stringMatching(/^arrives/) : `arrives in ${arrow.to.step}`;
        expect(frames[flight.sentIn].flights, name).toContain(flight);
        expect(fate, name).toEqual({ event: arrival, loss: 'lost' }[arrow.to.type] ?? arrow.to);
        if (isOwn(diagram, sender)) expect(arrow.from.node, name).toBe(sender);
        if (isOwn(diagram, receiver) && arrow.to.type === 'event') expect(arrow.to.node, name).toBe(receiver);
        // Only a short disk write, or being a copy, lies between the drawn departure and the real one.
        if (!isBundled && arrow.from.step !== flight.sentIn && flight.copyOf === 0)
          expect(frames[flight.sentIn].event, name).toMatchObject({ type: 'stored', node: sender });
        fates.add(fate.split(' ')[0]);
      }
    }
  }
  expect([...fates].sort()).toEqual(['arrives', 'flying', 'lost', 'waiting']);
});

test('no effect stands before its cause, and events keep the order of their steps', () => {
  for (const { name, diagram, to } of CASES) {
    for (const isDown of [false, true]) {
      const { positions } = laidOut(diagram, 'order', isDown);
      const events = diagram.items.filter(({ type }) => type === 'event');
      const isOrdered = (event, i) => i === 0 || (event.step >= events[i - 1].step && positions.get(event) >= positions.get(events[i - 1]));
      expect(events.every(isOrdered) && events.every(({ step }) => step <= to), name).toBe(true);
      const ended = diagram.arrows.filter((arrow) => typeof arrow.to !== 'string');
      expect(
        ended.filter((arrow) => !(positions.get(arrow.to) > positions.get(arrow.from))),
        name,
      ).toEqual([]);
    }
  }
});

test('no reply is drawn without its request, unless that arrived before the range', () => {
  const requestTypes = { MsgVoteResp: /^MsgVote$/, MsgPreVoteResp: /^MsgPreVote$/, MsgReadIndexResp: /^MsgReadIndex$/ };
  let replies = 0;
  for (const { name, diagram, frames } of CASES.filter((each) => each.diagram.lanes.shared.length === 0)) {
    for (const { flights, from, askedIn } of diagram.arrows) {
      const { type, to } = flights[0].message;
      if (messageShape(type) !== 'reply') continue;
      const { node, flight } = frames[askedIn].event;
      expect([node, flight.message.from, askedIn <= from.step], name).toEqual([from.node, to, true]);
      expect(flight.message.type, name).toMatch(requestTypes[type] ?? /^Msg(App|Heartbeat|Snap)$/);
      if (askedIn >= diagram.from.step)
        expect(
          diagram.arrows.some((arrow) => arrow.flights[0].id === flight.id),
          name,
        ).toBe(true);
      replies += 1;
    }
  }
  expect(replies).toBeGreaterThan(500);
});

test('a message that has not arrived ends on no lane', () => {
  for (const { name, diagram } of CASES) {
    for (const [axis, isDown] of [
      ['order', false],
      ['order', true],
      ['time', false],
    ]) {
      const layout = laidOut(diagram, axis, isDown);
      const lanes = Array.from({ length: layout.grid.lanes }, (_, lane) => laneCentre(layout.grid, lane));
      const isOnLane = ({ x, y }) => (isDown ? y : x) <= layout.end && lanes.some((lane) => Math.abs((isDown ? x : y) - lane) < 12);
      const open = pictureOf(layout).arrows.filter(({ subject }) => subject.to.type !== 'event');
      expect(
        open.filter(({ line }) => isOnLane(line[1])),
        name,
      ).toEqual([]);
    }
  }
});

test('the lanes have the real roles, terms and entries, and miss no leader', () => {
  for (const { name, diagram, frames, to } of CASES) {
    const states = [...diagram.states];
    for (const item of diagram.items) {
      if (item.type === 'band' && item.states) states.splice(0, states.length, ...item.states);
      if (item.type !== 'event' || !isOwn(diagram, item.node) || item.step < diagram.from.step) continue;
      const [before, after] = [item.step - 1, item.step].map((step) => frames[step].nodes[item.node - 1]);
      states[item.node - 1] = item.state ?? states[item.node - 1];
      expect(states[item.node - 1], name).toMatchObject({ role: roleOf(after), term: after.term });
      for (const { cell, says } of item.marks.filter(({ type }) => type === 'cell')) {
        const index = Number(/entry (\d+)/.exec(says)[1]);
        const has = ({ log }) => entryAt(log, index)?.term === cell.term;
        expect(cell.state === 'lost' ? has(before) && !has(after) : has(after), name).toBe(true);
        if (cell.state !== 'lost') expect(after.commit >= index, name).toBe(cell.state === 'committed');
      }
    }
    for (const id of diagram.lanes.own) expect(states[id - 1].role, name).toBe(roleOf(frames[to].nodes[id - 1]));
  }
});

test('a snapshot is marked only on the node that took or installed it', () => {
  let count = 0;
  for (const { name, diagram, frames } of CASES) {
    for (const { step, node } of diagram.items.filter(({ marks }) => marks?.some(({ type }) => type === 'snapshot'))) {
      expect(node, name).toBe(nodeIn(frames[step]));
      count += 1;
    }
  }
  expect(count).toBeGreaterThan(0);
});

test('a diagram is the same whether or not equal states are the same objects', () => {
  for (const { name, run, from, to, options, diagram } of CASES) expect(diagramOf(run, from, to, EN, options), name).toEqual(diagram);
});

test('a diagram is the same whether or not the run has gone on', () => {
  for (const { name, run, frames, from, to, options, diagram } of CASES)
    expect(diagramOf(narratedRun(run.setup(), frames.slice(0, to + 1)), from, to, EN, options), name).toEqual(diagram);
});
