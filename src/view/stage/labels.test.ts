import { expect, test } from 'vitest';
import { EN } from '../text/index.ts';
import type { AnnotationRequest } from './annotations.ts';
import { placeAnnotations } from './annotations.ts';
import type { StageLayout } from './layout.ts';
import { linkPairs, placeOf } from './layout.ts';
import type { NodeLines } from './node-labels.ts';
import { nodeSpace, placeNodeWords } from './node-labels.ts';
import { hasFixedPlaces } from './places/label-sizes.ts';
import type { Area } from './space.ts';
import { collisions, layoutFor, range, STAGES } from './stages.testkit.ts';
import { tallyRows } from './tally.ts';
import { wallPart } from './walls.ts';

const VOTES = { of: 'votes', index: 0, halves: [{ voters: range(1, 5), have: [1, 2], needed: 3 }] } as const;
const FOLLOWER: NodeLines = { title: 'follower', facts: ['commit 12/14', 'voted 3'], isNews: false, isImportant: false, cells: 6 };
const CANDIDATE: NodeLines = {
  title: 'candidate',
  facts: ['votes'],
  tallies: ['long', 'short', 'dots'].map((length) => tallyRows(VOTES, length, EN)),
  isNews: false,
  isImportant: true,
  cells: 0,
};
const NOTHING: AnnotationRequest = { sides: [], voters: [], sectors: [], links: [] };

function partitioned(layout: StageLayout, sides: readonly (readonly number[])[]): AnnotationRequest {
  return { ...NOTHING, sides: sides.map((nodes) => ({ nodes, widths: [210, 80] })), sectors: layout.sectors.map(() => [200, 34]) };
}

/** Places everything as the page does, with node 1 as a candidate. */
function placeAll(layout: StageLayout, request: AnnotationRequest) {
  const space = nodeSpace(layout);
  const places = placeAnnotations(layout, space, request);
  const lines = layout.places.map((_, i) => (i === 0 ? CANDIDATE : layout.sectors.length > 0 ? undefined : FOLLOWER));
  const words = placeNodeWords(layout, space, hasFixedPlaces(layout) ? [] : lines).map(
    (place, i) => place && { ...place, x: place.x + placeOf(layout, i + 1).x, y: place.y + placeOf(layout, i + 1).y },
  );
  const { sides, voters, sectors, links } = places;
  const all = [...sides, ...voters, ...sectors, ...links.values(), ...words];
  return { places, words, areas: all.filter((area): area is Area => area !== undefined) };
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
