import { expect, test } from 'vitest';
import { arcLayout } from './arc.ts';
import type { StageLayout } from './layout.ts';
import { extentOf, placeOf } from './layout.ts';
import { NODE_SIZE } from './node-size.ts';
import { jointVoters } from './outline.ts';
import { insetHeight } from './plan/plan-stage.ts';
import { INSETS, layoutFor, range, STAGES } from './stages.testkit.ts';

function faults(layout: StageLayout): readonly string[] {
  return layout.places.flatMap(({ x, y }, i) => {
    const extent = extentOf(layout, i + 1);
    const isInside = Math.min(x, y, layout.width - x, layout.height - y) >= extent;
    const touched = layout.places.slice(0, i).filter((other, j) => Math.hypot(x - other.x, y - other.y) < extent + extentOf(layout, j + 1));
    return [...(isInside ? [] : [`${i + 1} is clipped`]), ...touched.map(() => `${i + 1} touches another node`)];
  });
}

const COUNTS = [...range(1, 16), 25, 31, 50];
const whole = (count: number) => [range(1, count)];
const split = (count: number) => [range(1, count - Math.floor(count / 3)), range(count - Math.floor(count / 3) + 1, count)];

test.each(STAGES)('on a stage of %i by %i up to 50 nodes are whole, apart, and large enough for their numbers', (width, height) => {
  for (const sides of [...COUNTS.map(whole), split(25), split(50)]) {
    const layout = layoutFor(sides, width, height);
    expect(faults(layout), `${layout.places.length} nodes`).toEqual([]);
    expect(layout.detail, `${layout.places.length} nodes`).not.toBe('dot');
  }
  expect(faults(layoutFor(whole(101), width, height))).toEqual([]);
});

test.each(INSETS)('in an inset of %i by %i nodes are whole and apart, and 25 have their numbers', (width, height) => {
  for (const sides of [...COUNTS.slice(9).map(whole), split(25), split(50)]) {
    const layout = layoutFor(sides, width, Math.max(height, insetHeight(sides, false)), true);
    const count = layout.places.length;
    expect(faults(layout), `${count} nodes`).toEqual([]);
    if (count <= 25) expect(layout.detail, `${count} nodes`).not.toBe('dot');
  }
});

test('the halo of the top node stays on the stage', () => {
  for (const layout of STAGES.map(([w, h]) => layoutFor(whole(5), w, h)))
    expect(placeOf(layout, 1).y).toBeGreaterThanOrEqual(NODE_SIZE[layout.detail].halo);
});

test.each(STAGES)('on a stage of %i by %i the nodes in focus touch no other', (width, height) => {
  for (const count of [25, 50]) {
    for (const focus of [range(1, 2), range(1, 7), [1, 5, 12, 20, 25]]) {
      const sectors = [{ nodes: range(2, count), side: 0, class: 'in-step' as const }];
      expect(faults(arcLayout({ sectors, leader: 1, focus }, width, height)), `${count}: ${focus}`).toEqual([]);
    }
  }
});

const conf = (voters: number[], votersOutgoing: number[]) => ({ voters, votersOutgoing, learners: [], learnersNext: [], autoLeave: false });

test('only a joint configuration has outlines', () => {
  expect(jointVoters(conf([1, 2, 3], []))).toEqual([]);
  expect(jointVoters(conf([5, 1, 4], [1, 2, 3]))).toEqual([
    { name: 'old', voters: [1, 2, 3] },
    { name: 'new', voters: [1, 4, 5] },
  ]);
});

test.each([...STAGES, [440, 900], [250, 320]])('on a stage of %i by %i the ring stays near to round', (width, height) => {
  for (const count of [4, 5, 7, 9, 25]) {
    const { places } = layoutFor(whole(count), width, height);
    const span = (axis) => Math.max(...places.map((place) => place[axis])) - Math.min(...places.map((place) => place[axis]));
    expect(span('y') / span('x'), `${count} nodes`).toBeLessThan(1.3);
    if (count <= 9) expect(span('x') / span('y'), `${count} nodes`).toBeLessThan(1.65);
  }
});
