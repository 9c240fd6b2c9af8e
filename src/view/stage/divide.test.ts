import { group } from 'd3';
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { sampleOf } from '#testkit/sample';
import { extentOf, placeOf, smallestGap } from './layout.ts';
import { nodeSpace } from './node-space.ts';
import { placesOf } from './places/places-of.ts';
import { areaOf } from './plan/plan.ts';
import { distanceToSegment } from './space.ts';
import { layoutFor, range, STAGES } from './stages.testkit.ts';
import { wallPart } from './walls.ts';

const COUNTS = [10, 12, 15, 16, 25, 50, 101];

/** Returns stages with some partitions into at most four sides. Node 1 leads. */
function divided(count) {
  const random = new Random(count);
  const rules = [(id) => id === 1, (id) => id === 4, (id) => id < 5, (id) => Math.min(id, 4), () => random.below(2), () => random.below(3)];
  return rules.flatMap((rule) => {
    const sides = [...group(range(1, count), rule).values()];
    return sampleOf(STAGES, 3).map((size) => ({ sides, layout: layoutFor(sides, ...size), name: `${size}: ${sides.join(' | ')}` }));
  });
}

function wrongLinks(layout, sides) {
  const nodes = sides.flatMap((ids, side) => ids.map((id) => ({ id, side, ...placeOf(layout, id) })));
  const isWrong = (a, b) => (wallPart(layout.walls, a, b) !== undefined) !== (a.side !== b.side);
  return nodes.flatMap((a) => nodes.filter((b) => a.id < b.id && isWrong(a, b)).map((b) => `${a.id}-${b.id}`));
}

test.each(COUNTS)('with %i nodes, a wall crosses every cut link and no other', (count) => {
  for (const { sides, layout, name } of divided(count)) expect(wrongLinks(layout, sides), name).toEqual([]);
  const alone = range(1, count).map((id) => [id]);
  expect(wrongLinks(layoutFor(alone, ...STAGES[0]), alone)).toEqual([]);
});

test.each(COUNTS)('with %i nodes, none touches a wall or another node', (count) => {
  for (const { layout, name } of divided(count)) {
    const isOnWall = (id) => layout.walls.some((wall) => distanceToSegment(wall, placeOf(layout, id)) < extentOf(layout, id));
    expect.soft(range(1, count).filter(isOnWall), name).toEqual([]);
    expect.soft(smallestGap(layout), name).toBeGreaterThanOrEqual(0);
  }
});

test.each([10, 15, 16, 25, 50])('with %i nodes, a request stands on the side of its node, and with two sides always has room', (count) => {
  for (const { sides, layout, name } of divided(count)) {
    const [place] = placesOf(layout, { space: nodeSpace(layout) })
      .clients(1, 1)
      .map(areaOf);
    if (sides.length === 2) expect(place, name).toBeDefined();
    expect(place && wallPart(layout.walls, place, placeOf(layout, 1)), name).toBeUndefined();
  }
});
