import { group } from 'd3';
import { expect, test } from 'vitest';
import type { Frame } from '#sim';
import { settledRun, until } from '#testkit/sim/run';
import { messageKind } from '../frame/looks.ts';
import { presetRun } from '../step/presets.testkit.ts';
import { EN } from '../text/index.ts';
import type { StageLayout } from './layout.ts';
import { messageContent } from './message-content.ts';
import { lookSize } from './message-spots.ts';
import { nodeSpace } from './node-space.ts';
import { isRingLegible } from './plan/ring-plan.ts';
import { collisions, intersect, layoutFor, range, STAGES } from './stages.testkit.ts';
import type { MessagePose, Pace } from './traffic.ts';
import { Traffic } from './traffic.ts';
import type { Trip } from './trips.ts';
import { flightTrip, travellerOf } from './trips.ts';

/** Three writes in a row, so that messages queue on the leader's links. */
function busyFrames(voters: number): readonly Frame[] {
  const { world, leader } = settledRun({ voters });
  for (const value of '123') world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value } });
  const frames: Frame[] = [];
  until(world, (frame) => frames.push(frame) >= 20 * voters);
  return frames;
}

function tripsOf(layout: StageLayout, { flights }: Frame): readonly Trip[] {
  return flights.map((flight) => {
    const isOwn = messageKind(flight.message.type) !== 'heartbeat';
    return flightTrip(layout, flight, { content: messageContent(flight.message, undefined, EN), isOwn });
  });
}

function show(traffic: Traffic, layout: StageLayout, frame: Frame, now: number, pace: Pace, still = false) {
  const trips = tripsOf(layout, frame);
  const travellers = trips.map((trip) => travellerOf(trip, trip.poseAt(now, still).part));
  traffic.update(nodeSpace(layout), travellers, pace);
  traffic.glide(pace === 'paused' ? 1 : 0.3);
  return trips.map((trip) => ({ trip, pose: traffic.poseOf(trip.key) as MessagePose }));
}

test.each([2, 3, 5, 7, 9])('in every paused frame of %i nodes each message is drawn, and nothing covers a label or a node', (count) => {
  const frames = busyFrames(count).filter((_, i) => i % 5 === 0);
  const sides = [range(1, count)];
  for (const layout of STAGES.filter(([right, bottom]) => isRingLegible(count, { left: 0, top: 0, right, bottom })).map(([w, h]) =>
    layoutFor(sides, w, h),
  )) {
    for (const [i, frame] of frames.entries()) {
      const where = `frame ${frame.number} on ${layout.width} by ${layout.height}`;
      const shown = show(new Traffic(), layout, frame, frame.time, 'paused', i % 2 === 1);
      const labels = shown.flatMap(({ trip, pose }) => (pose.look !== 'sign' ? [{ ...pose, ...lookSize(trip, pose.look) }] : []));
      const signs = shown.flatMap(({ trip, pose }) => (pose.look !== 'sign' ? [] : [{ ...pose, ...trip.token }]));
      expect(
        signs.filter((sign) => sign.isCrowded),
        where,
      ).toEqual([]);
      expect(collisions(layout, labels), where).toEqual([]);
      expect(
        signs.flatMap((sign) => collisions(layout, [sign])),
        where,
      ).toEqual([]);
      expect(
        signs.filter((sign) => labels.some((label) => intersect(sign, label))),
        where,
      ).toEqual([]);
    }
  }
});

const firstBroadcast = (frames: readonly Frame[]) => frames.find(({ flights }) => flights.length >= 4) as Frame;

test.each(STAGES.slice(0, 5))('on a stage of %i by %i a broadcast has four tokens and one name', (width, height) => {
  const frame = firstBroadcast(busyFrames(5));
  const flights = frame.flights.filter(({ message }) => message.type === 'MsgApp').slice(0, 4);
  const [traffic, layout] = [new Traffic(), layoutFor([range(1, 5)], width, height)];
  const shown = show(traffic, layout, { ...frame, flights }, frame.time, 'paused');
  expect(shown.map(({ pose }) => pose.isCrowded)).toEqual([false, false, false, false]);
  expect(traffic.names(nodeSpace(layout), undefined).map(({ text }) => text)).toEqual([expect.stringMatching(/^AppendEntries|^x=1$/)]);
});

test('during playback a broadcast is named at once, and its name stands still', () => {
  const frame = firstBroadcast(busyFrames(5));
  const flights = frame.flights.filter(({ message }) => message.type === 'MsgApp').slice(0, 4);
  const [traffic, layout] = [new Traffic(), layoutFor([range(1, 5)], 956, 465)];
  const [first, later] = [0, 3_000].map((delay) => {
    show(traffic, layout, { ...frame, flights }, frame.time + delay, 'running');
    return traffic.laneNames(nodeSpace(layout));
  });
  expect(first.map(({ text }) => text)).toEqual(['AppendEntries: x=1']);
  expect(later).toEqual(first);
});

test.each(STAGES)('on a stage of %i by %i, no token of a broadcast passes over its name', (width, height) => {
  const frame = firstBroadcast(busyFrames(5));
  const flights = frame.flights.filter(({ message }) => message.type === 'MsgApp').slice(0, 4);
  const [traffic, layout] = [new Traffic(), layoutFor([range(1, 5)], width, height)];
  for (let now = frame.time; now < flights[0].due; now += 500) {
    const tokens = show(traffic, layout, { ...frame, flights }, now, 'running').map(({ trip, pose }) => ({ ...pose, ...trip.token }));
    const names = traffic.laneNames(nodeSpace(layout));
    expect(names).toHaveLength(1);
    expect(tokens.filter((token) => intersect(token, names[0]))).toEqual([]);
  }
});

function waitingTravellers(layout: StageLayout, count: number) {
  const flights = busyFrames(5).flatMap((frame) => frame.flights.filter(({ message }) => message.entries.length > 0));
  return [...new Map(flights.map((flight) => [flight.id, flight])).values()].slice(0, count).map((flight) => {
    const content = messageContent(flight.message, undefined, EN);
    return travellerOf(flightTrip(layout, { ...flight, status: 'held' }, { content, isOwn: false }), 0.3);
  });
}

test.each(STAGES)('on a stage of %i by %i, eight waiting messages are all drawn as tokens', (width, height) => {
  const layout = layoutFor([range(1, 5)], width, height);
  const travellers = waitingTravellers(layout, 8);
  const traffic = new Traffic();
  const overflow = traffic.update(nodeSpace(layout), travellers, 'paused');
  const poses = travellers.map(({ key }) => traffic.poseOf(key) as MessagePose);
  expect([overflow, poses.map((pose) => pose?.look)]).toEqual([undefined, Array(8).fill('sign')]);
  expect(
    collisions(
      layout,
      poses.map((pose, i) => ({ ...pose, ...lookSize(travellers[i], pose.look) })),
    ),
  ).toEqual([]);
});

test('waiting messages without room are counted, and are drawn when others leave', () => {
  const layout = layoutFor([range(1, 5)], 240, 150);
  const travellers = range(0, 3).flatMap((round) =>
    waitingTravellers(layout, 12).map((each) => ({
      ...each,
      key: `${each.key} ${round}`,
      waitingOrder: each.waitingOrder + 1_000 * round,
    })),
  );
  const traffic = new Traffic();
  const { count: counted } = traffic.update(nodeSpace(layout), travellers, 'paused');
  const placed = travellers.filter(({ key }) => traffic.poseOf(key) !== undefined);
  expect(counted).toBe(travellers.length - placed.length);
  expect(counted).toBeGreaterThan(0);
  const overflow = traffic.update(
    nodeSpace(layout),
    travellers.filter((each) => !placed.includes(each)),
    'paused',
  );
  expect(overflow?.count ?? 0).toBeLessThan(counted);
});

test.each([STAGES[1], [378, 282]])('on %i by %i, waiting messages stand in order, and as they do after a reload', (width, height) => {
  const layout = layoutFor([range(1, 5)], width, height);
  const travellers = waitingTravellers(layout, 12);
  const posesIn = (traffic) => travellers.map(({ key }) => traffic.poseOf(key));
  const [stepped, reloaded] = [new Traffic(), new Traffic()];
  for (const count of [4, 8, 12]) stepped.update(nodeSpace(layout), travellers.slice(0, count), 'paused');
  reloaded.update(nodeSpace(layout), travellers, 'paused');
  stepped.glide(1);
  expect(posesIn(stepped)).toEqual(posesIn(reloaded));
  for (const lane of group(travellers, ({ lane }) => lane).values()) {
    const distances = lane.map((each) => progress(each, reloaded.poseOf(each.key)));
    expect(distances.length).toBeGreaterThan(1);
    expect(distances).toEqual(distances.toSorted((a, b) => b - a));
  }
});

test('messages on one link keep the order in which they were sent', () => {
  const frame = busyFrames(5).reduce((most, each) => (each.flights.length > most.flights.length ? each : most));
  const shown = show(new Traffic(), layoutFor([range(1, 5)], 956, 465), frame, frame.time, 'paused', true);
  const queues = [...group(shown, ({ trip }) => trip.lane).values()].filter((queue) => queue.length > 1);
  expect(queues.length).toBeGreaterThan(0);
  for (const queue of queues) {
    const distances = queue.map(({ trip, pose }) => progress(trip, pose));
    expect(distances).toEqual([...distances].sort((a, b) => b - a));
  }
});

/** Pixels travelled in the direction of the link. */
function progress({ line: { from, to } }: Trip, { x, y }: MessagePose): number {
  return ((x - from.x) * (to.x - from.x) + (y - from.y) * (to.y - from.y)) / Math.hypot(to.x - from.x, to.y - from.y);
}

/** Plays the frames in small steps of time, and returns the poses of each message. */
function play(traffic: Traffic, layout: StageLayout, frames: readonly Frame[], holdsEvery: number) {
  const history = new Map<string, { trip: Trip; pose: MessagePose }[]>();
  frames.slice(0, -1).forEach((frame, i) => {
    const record = (now: number, pace: Pace) => {
      for (const each of show(traffic, layout, frame, now, pace)) history.set(each.trip.key, [...(history.get(each.trip.key) ?? []), each]);
    };
    record(frame.time, 'running');
    if ((i + 1) % holdsEvery === 0) for (const _ of range(1, 3)) record(frame.time, 'holding');
    for (let now = frame.time; now < (frames[i + 1]?.time ?? 0); now += 500) record(now, 'running');
  });
  return [...history.values()];
}

test.each([STAGES[0], STAGES[4]])('during playback on %i by %i no message moves backwards or flickers', (width, height) => {
  const layout = layoutFor([range(1, 5)], width, height);
  const frames = busyFrames(5);
  for (const holdsEvery of [4, Number.POSITIVE_INFINITY]) {
    const histories = play(new Traffic(), layout, frames, holdsEvery);
    expect(histories.length).toBeGreaterThan(20);
    for (const history of histories) {
      const steps = history.slice(1).map((after, i) => ({ before: history[i] ?? after, after }));
      for (const { before, after } of steps)
        expect(progress(after.trip, after.pose)).toBeGreaterThan(progress(before.trip, before.pose) - 0.01);
      const changes = steps.filter(({ before, after }) => (before.pose.look === 'sign') !== (after.pose.look === 'sign'));
      if (holdsEvery > frames.length) expect(changes.length).toBeLessThanOrEqual(2);
    }
  }
});

test.each([STAGES[0], STAGES[7]])('during playback on %i by %i a token covers at least 80%% of its lane', (width, height) => {
  const frames = busyFrames(5);
  const unfinished = [frames[0], frames.at(-1)].flatMap(({ flights }) => flights.map(({ id }) => `message ${id}`));
  for (const holdsEvery of [4, Number.POSITIVE_INFINITY]) {
    const histories = play(new Traffic(), layoutFor([range(1, 5)], width, height), frames, holdsEvery);
    const shares = histories
      .filter(([{ trip }]) => !unfinished.includes(trip.key))
      .map(([{ trip, pose }, ...later]) => (progress(trip, later.at(-1).pose) - progress(trip, pose)) / progress(trip, trip.line.to));
    expect(shares.length).toBeGreaterThan(10);
    expect(Math.min(...shares)).toBeGreaterThanOrEqual(0.8);
  }
});

test('a paused frame looks the same whether it was played or jumped to', () => {
  const layout = layoutFor([range(1, 5)], 390, 258);
  const frames = busyFrames(5).slice(0, 30);
  const last = frames.at(-1) as Frame;
  const played = new Traffic();
  play(played, layout, frames, 4);
  const poses = (traffic: Traffic) => show(traffic, layout, last, last.time, 'paused').map(({ pose }) => pose);
  expect(last.flights.length).toBeGreaterThan(3);
  expect(poses(played)).toEqual(poses(new Traffic()));
});

test('a waiting message stays where it is when those of other links are delivered', () => {
  const { world } = settledRun({ voters: 6 });
  world.act({ type: 'hold-all', on: true });
  for (const node of range(1, 3)) world.act({ type: 'campaign', node });
  const isHeld = ({ status }) => status === 'held';
  until(world, ({ flights }) => flights.filter(isHeld).length >= 12);
  const layout = layoutFor([range(1, 6)], 600, 470);
  const traffic = new Traffic();
  const place = (trips, cause) =>
    traffic.update(
      nodeSpace(layout),
      trips.map((trip) => travellerOf(trip, 0, cause)),
      'paused',
    );
  let trips = tripsOf(layout, { flights: world.head.flights.filter(isHeld) });
  place(trips);
  while (trips.length > 0) {
    const [delivered] = trips;
    trips = trips.filter(({ lane }) => lane !== delivered.lane);
    const before = trips.map(({ key }) => traffic.poseOf(key));
    place(trips, delivered.line);
    traffic.glide(1);
    expect(trips.map(({ key }) => traffic.poseOf(key))).toEqual(before);
  }
});

test('a paused lane shows two of nine equal rejections, and its snapshot', () => {
  const frame = presetRun('snapshot-loop').run.frame(144);
  const shown = show(new Traffic(), layoutFor([[1, 2, 3]], 600, 490), frame, frame.time, 'paused');
  const drawn = frame.flights.filter((_, position) => !shown[position].pose.isCrowded).map(({ message }) => message);
  expect(drawn.filter(({ reject }) => reject)).toHaveLength(2);
  expect(drawn.map(({ type }) => type)).toContain('MsgSnap');
});

test('heartbeats that wait behind a snapshot all stand on its lane', () => {
  const { run, scenes } = presetRun('one-connection');
  const frame = run.frame(scenes.find(({ name }) => name === 'The follower times out').frame);
  const queue = show(new Traffic(), layoutFor([range(1, 3)], 440, 440), frame, frame.time, 'paused', true).filter(
    ({ trip }) => trip.lane === '2-3',
  );
  expect(queue.map(({ trip, pose }) => Math.round(Math.abs(pose.y - trip.line.from.y)))).toEqual([0, 0, 0, 0, 0]);
});
