/** Places everything as the page does, for random partitions of seeded runs, and checks the result with geometry of its own. */
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { sampleSize } from '#testkit/sample';
import { settledRun } from '#testkit/sim/run';
import { sidesOf } from '../../network/partition.ts';
import { EN } from '../../text/index.ts';
import { placeOf } from '../layout.ts';
import { messageContent } from '../message-content.ts';
import { lookSize } from '../message-spots.ts';
import { nodeSpace } from '../node-space.ts';
import { placeClient } from '../places/client.ts';
import { labelSizes } from '../places/label-sizes.ts';
import { placeNote } from '../places/note.ts';
import { placesOf } from '../places/places-of.ts';
import { ringLayout } from '../ring.ts';
import { collisions, range } from '../stages.testkit.ts';
import { Traffic } from '../traffic.ts';
import { flightTrip, isWaiting, travellerOf } from '../trips.ts';
import { wallLabels } from '../wall-labels.ts';
import { contentAt, SIZES } from './plan.testkit.ts';
import { planStage } from './plan-stage.ts';

const NOTE = { type: 'words', tone: 'fact', wordings: ['voted for 3'] };

/** Returns some frames of a run with a random partition, two writes, and in every other run messages that wait. */
function framesOf(count, random) {
  const { world, leader } = settledRun({ voters: count });
  const ids = range(1, count);
  const sideCount = [1, 2, 2, 2, 3, count][random.below(6)];
  const sideOf = ids.map(() => random.below(sideCount));
  world.act({ type: 'partition', groups: [...new Set(sideOf)].map((side) => ids.filter((id) => sideOf[id - 1] === side)) });
  if (random.below(2) === 0) world.act({ type: 'hold-all', on: true });
  const asked = [leader, 1 + random.below(count)];
  for (const node of asked) world.act({ type: 'request', node, op: { type: 'put', key: 'x', value: `${node}` } });
  world.act({ type: 'campaign', node: 1 + random.below(count) });
  const frames = range(1, 24).map(() => world.step() ?? world.head);
  return { asked, frames: frames.filter((_, position) => position % 6 === 1) };
}

function nodeLabels(layout, space, asked, hasWaiting) {
  const sizes = labelSizes(layout.detail);
  const places = placesOf(layout, { space, hasWaiting });
  const request = { requests: ['put x=12'], results: ['waits for a majority', 'waiting'], further: 0 };
  const requests = [...new Set(asked)].map((node) => {
    const client = placeClient(places.clients(node, 1)[0], request, sizes);
    space.take(client);
    return client;
  });
  const words = range(1, layout.places.length).flatMap((node) =>
    places.note(node, [NOTE]).flatMap(({ lines, items }) => placeNote(lines, items, sizes).map((item) => ({ ...item, node }))),
  );
  for (const area of words) space.take(area);
  return { requests, words };
}

function draw(size, frame, asked) {
  const plan = planStage(contentAt(size, sidesOf(frame.nodes.length, frame.links)));
  const layout = plan.layout ?? ringLayout(frame.nodes.length, plan.nodes.right, plan.nodes.bottom);
  const space = nodeSpace(layout);
  const { requests, words } = nodeLabels(layout, space, asked, frame.flights.some(isWaiting));
  const latest = frame.flights.at(-1)?.sentIn;
  const staged = frame.flights.map((flight) => ({
    flight,
    content: messageContent(flight.message, undefined, EN),
    isOwn: flight.sentIn === latest,
  }));
  const atWalls = wallLabels(layout, staged, EN);
  const trips = staged.map(({ flight, ...options }) => ({
    flight,
    trip: flightTrip(layout, flight, { ...options, wallLabel: atWalls.get(flight.id) }),
  }));
  const drawn = trips.filter(({ trip }) => trip.drawnBy === undefined);
  const traffic = new Traffic();
  const travellers = drawn.map(({ trip }) => travellerOf(trip, trip.poseAt(frame.time, false).part));
  const overflow = traffic.update(space, travellers, 'paused');
  const messages = drawn.map((each) => ({ ...each, pose: traffic.poseOf(each.trip.key) }));
  return { plan, layout, requests, words, trips, messages, counted: overflow?.count ?? 0, counter: overflow?.place };
}

/** Reads the receivers from a label such as "5→1–3, 7". */
function receiversIn(label) {
  const items = label.split(/→|to /).at(-1).split(', ');
  return items.map((item) => item.split('–').map(Number)).flatMap(([first, last = first]) => range(first, last));
}

const isInside = ({ x, y }, area) => Math.abs(x - area.x) < area.width / 2 - 0.5 && Math.abs(y - area.y) < area.height / 2 - 0.5;
const samples = ({ from, to }) =>
  range(1, 59).map((k) => ({ x: from.x + ((to.x - from.x) * k) / 60, y: from.y + ((to.y - from.y) * k) / 60 }));

function faultsOf({ plan, layout, requests, words, trips, messages, counted, counter }, asked, sides) {
  const sideOf = (node) => sides.findIndex((nodes) => nodes.includes(node));
  const isInBand = (node, { y, height }) =>
    y - height / 2 >= plan.grounds[sideOf(node)].top - 1 && y + height / 2 <= plan.grounds[sideOf(node)].bottom + 1;
  const placed = messages.filter(({ pose }) => pose !== undefined && !pose.isCrowded);
  const labelled = placed
    .filter(({ pose }) => pose.look !== 'sign')
    .map((each) => ({ ...each, area: { ...each.pose, ...lookSize(each.trip, each.pose.look) } }));
  const own = [...words, ...requests.flatMap((place, i) => (place ? { ...place, node: asked[i] } : []))];
  const marks = placed.map(({ trip, pose }) => ({ ...pose, ...lookSize(trip, pose.look) }));
  const faults = [...collisions(layout, [...own, ...marks, ...(counter ? [counter] : [])])];
  const check = (holds, fault) => holds || faults.push(fault);
  check(placed.length + counted === messages.length, 'a message is neither drawn nor counted');
  for (const node of sides.flat()) {
    check(isInBand(node, { ...placeOf(layout, node), height: 2 * layout.radius }), `node ${node} is outside its band`);
    const { row } = plan.rows?.sizes ?? {};
    check(sides.length === 1 || isInBand(node, { y: plan.rows.tops[node - 1] + row / 2, height: row }), `row ${node} is outside its band`);
  }
  for (const label of own) check(isInBand(label.node, label), `a label of node ${label.node} is outside its band`);
  for (const label of own) check(Math.abs(label.y - placeOf(layout, label.node).y) < 100, 'a label is far away');
  for (const { flight, pose } of placed)
    check(!isWaiting(flight) || (pose.look === 'sign') === !layout.rows, 'a waiting message has the wrong look');
  check(counted === 0 || counter !== undefined, 'the count has no place');
  for (const { flight, trip } of trips.filter((each) => each.trip.endsAtWall)) {
    const owner = labelled.find((each) => each.flight.id === (trip.drawnBy ?? flight.id));
    check(owner && receiversIn(owner.trip.cards[owner.pose.look].lines[0]).includes(flight.message.to), 'a wall does not name a receiver');
  }
  for (const { flight, trip, pose, area } of labelled) {
    const { from, to } = flight.message;
    const name = `the label of ${from}→${to}`;
    if (sideOf(from) === sideOf(to)) check(isInBand(from, area), `${name} is outside its band`);
    else
      check(
        layout.walls.some(({ from: { y } }) => Math.abs(y - area.y) < 1),
        `${name} is not on a wall`,
      );
    // Messages that follow each other on one link share an arrow.
    const others = [...own, ...labelled.filter((other) => other.trip.lane !== trip.lane).map((other) => other.area)];
    // In rows, the labels on a wall share one arrow, which ends at the edge of the band.
    const inBand = (point) => isInBand(from, { ...point, height: 2 });
    const arrow = trip.trailTo ? samples(trip.trailTo(pose)) : samples(trip.line).filter(inBand);
    const points = pose.look === 'addressed' ? [] : arrow;
    const meetsNode = (point) =>
      layout.places.some(({ x, y }, i) => i + 1 !== from && Math.hypot(x - point.x, y - point.y) < layout.radius);
    check(
      !points.some((point) => meetsNode(point) || others.some((other) => isInside(point, other))),
      `the arrow to ${name} passes through a mark`,
    );
  }
  return faults;
}

test.each(range(3, 9))('with %i nodes, arrows are clear, marks stay in their bands, and requests have labels', (count) => {
  const random = new Random(count);
  for (const run of range(1, sampleSize(40, 5))) {
    const { asked, frames } = framesOf(count, random);
    for (const frame of frames) {
      const sides = sidesOf(count, frame.links);
      for (const [name, size] of Object.entries(SIZES))
        expect
          .soft(faultsOf(draw(size, frame, asked), asked, sides), `run ${run} on a ${name}: ${sides.join(' | ')}, asked ${asked}`)
          .toEqual([]);
    }
  }
});

test('in rows, the replies that wait for a leader with a request have labels', () => {
  const { world, leader } = settledRun({ voters: 5 });
  world.act({ type: 'manual', on: true });
  world.act({ type: 'drop-all' });
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
  const settle = () => range(1, 20).map(() => world.step());
  settle();
  for (const { id } of world.head.flights.filter(isWaiting).slice(0, 2)) {
    world.act({ type: 'deliver', message: id });
    settle();
  }
  const { layout, messages, counted } = draw([378, 270], world.head, [leader]);
  expect(layout.rows).toBeDefined();
  expect([messages.filter(({ flight }) => flight.message.to === leader && isWaiting(flight)).length, counted]).toEqual([2, 0]);
});
