import { expect, test } from 'vitest';
import type { AnnotationRequest } from './annotations.ts';
import { placeAnnotations } from './annotations.ts';
import type { StageLayout } from './layout.ts';
import { linkPairs, placeOf } from './layout.ts';
import { nodeSpace } from './node-space.ts';
import type { Area } from './space.ts';
import { collisions, layoutFor, range, STAGES } from './stages.testkit.ts';
import { wallPart } from './walls.ts';

const NOTHING: AnnotationRequest = { sides: [], voters: [], sectors: [], links: [] };

function partitioned(layout: StageLayout, sides: readonly (readonly number[])[]): AnnotationRequest {
  return { ...NOTHING, sides: sides.map((nodes) => ({ nodes, widths: [210, 80] })), sectors: layout.sectors.map(() => [200, 34]) };
}

function placeAll(layout: StageLayout, request: AnnotationRequest) {
  const space = nodeSpace(layout);
  const places = placeAnnotations(layout, space, request);
  const { sides, voters, sectors, links } = places;
  const all = [...sides, ...voters, ...sectors, ...links.values()];
  return { places, areas: all.filter((area): area is Area => area !== undefined) };
}

test.each(STAGES)('on a stage of %i by %i no label touches a node, another label or the edge', (width, height) => {
  for (const count of [...range(1, 9), 12, 25, 50]) {
    const ids = range(1, count);
    const half = Math.ceil(count / 2);
    const alternating = [ids.filter((id) => id % 2 === 1), ids.filter((id) => id % 2 === 0)];
    for (const sides of count <= 9 ? [[ids]] : [[ids.slice(0, half), ids.slice(half)], alternating]) {
      const layout = layoutFor(sides, width, height);
      const request: AnnotationRequest = {
        ...partitioned(layout, count <= 9 ? [] : sides),
        voters: [ids.slice(0, half), ids.slice(half - 1)].map((nodes) => ({ nodes, widths: [150, 100, 90] })),
        links: count > 9 ? [] : linkPairs(count, []).map((pair) => ({ ...pair, signs: 2 })),
      };
      const { areas, places } = placeAll(layout, request);
      expect(collisions(layout, areas), `${count} nodes`).toEqual([]);
      if (count <= 7) expect(places.voters, `${count} nodes`).not.toContain(undefined);
    }
  }
});

test('where there is room, a badge has its whole sentence, on its own side of the wall', () => {
  const sides = [range(1, 5), range(6, 12)];
  const layout = layoutFor(sides, 1020, 620);
  const request = partitioned(layout, sides);
  const { places } = placeAll(layout, request);
  expect(places.sides.map((badge) => badge?.wording)).toEqual([0, 0]);
  for (const [i, badge] of places.sides.entries())
    expect(wallPart(layout.walls, badge as Area, placeOf(layout, sides[i]?.[1] ?? 0))).toBeUndefined();
});
