import { expect, test } from 'vitest';
import { lastIndexOf } from '#sim';
import { run, settledRun, until } from '#testkit/sim/run';
import { arcLayout } from './arc.ts';
import { movedLayout, placeOf, radiusOf } from './layout.ts';
import { focusOf, hubOf, sectorsOf, upToDateCounts } from './level.ts';
import { NODE_SIZE } from './node-size.ts';
import { layoutFor, range, STAGES } from './stages.testkit.ts';
import { wallPart } from './walls.ts';

test('seated nodes get smaller as the cluster grows and the stage shrinks', () => {
  const detail = (count: number, width: number, height: number) => layoutFor([range(1, count)], width, height).detail;
  expect([16, 31, 32, 101].map((count) => detail(count, 690, 600))).toEqual(['small', 'small', 'tiny', 'tiny']);
  expect([16, 101].map((count) => detail(count, 390, 212))).toEqual(['tiny', 'dot']);
});

test('the leader is always in focus, then the newest candidate, then the chosen ones, seven at most', () => {
  const { world, leader } = settledRun({ voters: 17 });
  expect(focusOf(world.head, [])).toEqual([leader]);
  const chosen = [3, 5, 7, 9, 11, 13, 15, 17].filter((id) => id !== leader);
  expect(focusOf(world.head, chosen)).toEqual([leader, ...chosen].slice(0, 7));
  const other = (leader % 17) + 1;
  world.act({ type: 'campaign', node: other });
  expect(focusOf(world.head, chosen).slice(0, 2)).toEqual([leader, other]);
});

test('followers are counted by the state of their logs, and by their side of a partition', () => {
  const { world, leader } = settledRun({ voters: 20 });
  expect(sectorsOf(world.head).map(({ class: name, nodes }) => [name, nodes.length])).toEqual([['in-step', 19]]);
  const [gone, ...rest] = [1, 2, 3, 4, 5].filter((id) => id !== leader);
  world.act({ type: 'crash', node: gone ?? 0 });
  const away = rest.slice(0, 3);
  world.act({ type: 'partition', groups: [away, Array.from({ length: 20 }, (_, i) => i + 1).filter((id) => !away.includes(id))] });
  expect(sectorsOf(world.head).map(({ class: name, nodes, side }) => [name, nodes.length, side])).toEqual([
    ['in-step', 15, 0],
    ['down', 1, 0],
    ['leaderless', 3, 1],
  ]);
});

test.each([16, 31, 32, 101])('with %i nodes nothing overlaps and nothing is cut', (count) => {
  const { world, leader } = settledRun({ voters: count });
  const order = {
    sectors: sectorsOf(world.head),
    leader,
    focus: focusOf(
      world.head,
      [2, 3, 4, 5, 6, 7].filter((id) => id !== leader),
    ),
  };
  const layout = arcLayout(order, 690, 600);
  expect(layout.places).toHaveLength(count);
  expect(layout.places[leader - 1]).toEqual(layout.centre);
  layout.places.forEach((a, i) => {
    const radius = radiusOf(layout, i + 1);
    expect(a.x - radius).toBeGreaterThan(0);
    expect(a.y - radius).toBeGreaterThan(0);
    expect(a.x + radius).toBeLessThan(690);
    expect(a.y + radius).toBeLessThan(600);
    layout.places.forEach((b, j) => {
      if (j > i)
        expect(Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2), `${i + 1} and ${j + 1}`).toBeGreaterThan(radius + radiusOf(layout, j + 1));
    });
  });
});

test('a candidate on an arc, with its halo, covers no other node', () => {
  for (const count of [16, 25, 31]) {
    const nodes = Array.from({ length: count }, (_, i) => i + 1);
    const order = { sectors: [{ nodes, class: 'leaderless', side: 0 }], leader: 0, focus: [4] } as const;
    const { places } = arcLayout(order, 690, 600);
    const [candidate] = places.slice(3) as [{ x: number; y: number }];
    const nearest = Math.min(...places.flatMap(({ x, y }, i) => (i === 3 ? [] : [Math.hypot(x - candidate.x, y - candidate.y)])));
    expect(nearest, `${count} nodes`).toBeGreaterThanOrEqual(NODE_SIZE.medium.halo + NODE_SIZE.small.extent);
  }
});

test('nobody changes place while entries are replicated', () => {
  const { world, leader } = settledRun({ voters: 20 });
  const before = JSON.stringify(sectorsOf(world.head));
  for (let i = 0; i < 5; i++) world.act({ type: 'request', node: leader, op: { type: 'put', key: 'k', value: String(i) } });
  until(world, (frame) => {
    expect(JSON.stringify(sectorsOf(frame))).toBe(before);
    return frame.nodes.every((node) => node.commit === 6);
  });
});

test('a follower counts as up to date only once it has the leader’s last entry', () => {
  const { world, leader } = settledRun({ voters: 20 });
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'k', value: '1' } });
  const counts: number[] = [];
  until(world, (frame) => {
    const holders = frame.nodes.filter(({ id, log }) => id !== leader && lastIndexOf(log) === 2).length;
    expect(upToDateCounts(frame, sectorsOf(frame))).toEqual([holders]);
    counts.push(holders);
    return holders === 19;
  });
  expect(counts[0]).toBe(0);
});

test('without a leader the newest candidate is in the middle', () => {
  const frame = until(run({ voters: 20 }), ({ nodes }) => nodes.some(({ term }) => term > 0));
  const candidate = frame.nodes.find(({ term }) => term > 0)?.id;
  expect(hubOf(frame)).toBe(candidate);
  expect(sectorsOf(frame).flatMap(({ nodes }) => nodes)).toEqual(frame.nodes.map(({ id }) => id).filter((id) => id !== candidate));
});

test('a wall parts a side from the leader, and a moved picture moves with all its parts', () => {
  const { world, leader } = settledRun({ voters: 20 });
  const away = [1, 2, 3, 4].filter((id) => id !== leader);
  world.act({ type: 'partition', groups: [away, Array.from({ length: 20 }, (_, i) => i + 1).filter((id) => !away.includes(id))] });
  const layout = arcLayout({ sectors: sectorsOf(world.head), leader, focus: [leader] }, 690, 600);
  expect(layout.walls).toHaveLength(1);
  const moved = movedLayout(layout, { x: -10, y: 5 });
  expect(moved.places[0]).toEqual({ x: (layout.places[0]?.x ?? 0) - 10, y: (layout.places[0]?.y ?? 0) + 5 });
  expect(moved.walls[0].from.x).toBe(layout.walls[0].from.x - 10);
});

test.each([20, 40])('with %i nodes, a crash and an election during a partition move only leaders and candidates', (voters) => {
  const { world, leader } = settledRun({ voters });
  const seats = new Map();
  const expectSeated = (frame) => {
    const focus = focusOf(frame, []);
    const layout = arcLayout({ sectors: sectorsOf(frame), leader: hubOf(frame), focus }, 690, 600);
    const seated = range(1, voters).filter((id) => !focus.includes(id));
    for (const id of seated) if (!seats.has(id)) seats.set(id, placeOf(layout, id));
    expect(seated.map((id) => placeOf(layout, id))).toEqual(seated.map((id) => seats.get(id)));
  };
  world.act({ type: 'partition', groups: [range(5, 8), [...range(1, 4), ...range(9, voters)]] });
  expectSeated(world.head);
  world.act({ type: 'crash', node: leader });
  until(world, (frame) => {
    expectSeated(frame);
    return frame.nodes.some(({ state, health }) => state === 'StateLeader' && health === 'up');
  });
});

test.each([
  ['a block', range(5, 9)],
  ['a block across the bottom', [2, 3, 24, 25]],
  ['scattered nodes', [3, 9, 17]],
  ['all followers', range(2, 25)],
])('one wall separates %s from the leader, and no other node', (_, away) => {
  for (const [width, height] of STAGES) {
    const layout = layoutFor([range(1, 25).filter((id) => !away.includes(id)), away], width, height);
    expect(layout.walls).toHaveLength(1);
    expect(range(2, 25).filter((id) => wallPart(layout.walls, placeOf(layout, 1), placeOf(layout, id)) !== undefined)).toEqual(away);
  }
});
