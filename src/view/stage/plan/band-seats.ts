/** Seats the nodes of each band on a ring of their own, and decides whether a ring is legible. */
import { least, pointRadial, extent as rangeOf, sum } from 'd3';
import type { NodeId } from '#raft';
import { perimeterOf } from '../ellipse.ts';
import { type Band, type Box, LANE, type Point } from '../layout.ts';
import { type Detail, NODE_SIZE } from '../node-size.ts';
import { distanceToSegment } from '../space.ts';
import { heightOf, widthOf } from './areas.ts';

/** The shortest link, in pixels, that has room for an arrow. */
const SHORTEST_LINK = 24;
/** A ring leaves room at its sides only while its links are this long, and have room for a label. */
const LABELLED_LINK = 56;
/** The margins that are tried, as fractions of the band's width, and the widest that is of use. */
const MARGINS = [0.27, 0.22, 0.15];
const WIDEST_MARGIN = 170;
/** Pixels between a node and the edge of its band. */
const PADDING = 4;
/** Up to this many nodes are spaced by angle; more are spaced evenly along the outline. */
const REGULAR = 5;
/** The upper edge of four nodes, as a fraction of the lower. */
const TRAPEZOID = 0.45;

/** A ring is legible if each link has room for an arrow, and passes through no other node. */
export function isLegible(places: readonly Point[], detail: Detail, shortestLink: number = SHORTEST_LINK): boolean {
  const { radius, extent } = NODE_SIZE[detail];
  const isClear = (from: Point, to: Point): boolean =>
    Math.hypot(to.x - from.x, to.y - from.y) >= 2 * extent + shortestLink &&
    places.every((other) => other === from || other === to || distanceToSegment({ from, to }, other) >= radius + LANE);
  return places.every((from, i) => places.slice(0, i).every((to) => isClear(from, to)));
}

export interface Seats {
  readonly detail: Detail;
  /** By node. */
  readonly places: readonly Point[];
  readonly isLegible: boolean;
}

/** Returns the seats at the first of the sizes at which every band is legible, or else at the last. */
export function seatBands(bands: readonly Band[], details: readonly [Detail, ...Detail[]]): Seats {
  const [detail, next, ...others] = details;
  const places: Point[] = [];
  let areAllLegible = true;
  for (const { nodes, box } of bands) {
    const { extent } = NODE_SIZE[detail];
    const ringWith = (margin: number): readonly Point[] => ringIn(box, nodes.length, extent, margin);
    const roomy = MARGINS.map((part) => ringWith(Math.min(WIDEST_MARGIN, part * widthOf(box))));
    const ring = roomy.find((each) => isLegible(each, detail, LABELLED_LINK)) ?? ringWith(PADDING);
    areAllLegible &&= heightOf(box) >= 2 * extent + PADDING && isLegible(ring, detail);
    const order = nearestTurn(
      nodes,
      ring,
      sum(bands, (band) => band.nodes.length),
    );
    for (const [position, place] of ring.entries()) places[(order[position] ?? 0) - 1] = place;
  }
  return areAllLegible || next === undefined ? { detail, places, isLegible: areAllLegible } : seatBands(bands, [next, ...others]);
}

/** Turns a band's nodes around their ring until they lie most as on the whole ring of `count` nodes. Few then cross as they glide. */
function nearestTurn(nodes: readonly NodeId[], ring: readonly Point[], count: number): readonly NodeId[] {
  const turns = nodes.map((_, first) => [...nodes.slice(first), ...nodes.slice(0, first)]);
  const agreement = (id: NodeId, position: number): number => {
    const [x, y] = pointRadial(((id - 1) / count) * 2 * Math.PI, 1);
    return x * (ring[position]?.x ?? 0) + y * (ring[position]?.y ?? 0);
  };
  return least(turns, (turn) => -Math.round(sum(turn.map(agreement)))) ?? nodes;
}

/** Stretches a ring over a box, clockwise from the top left. `margin` is left free on both sides, for words and requests. */
function ringIn(box: Box, count: number, extent: number, margin: number): readonly Point[] {
  const free = Math.max(0, heightOf(box) - 2 * (extent + PADDING));
  const width = Math.min(widthOf(box) - 2 * (extent + margin), count === 2 ? 6.5 * extent : Math.max(7.5 * extent, 2 * free));
  const height = Math.min(free, 0.8 * width);
  const perimeter = count > REGULAR ? perimeterOf(Math.max(1, width), Math.max(1, height)) : undefined;
  const points = Array.from({ length: count }, (_, i) => {
    // An even ring is turned, so that it is as flat as it can be.
    const fraction = ((i + count - (count % 2 === 0 ? 0.5 : 0)) / count) % 1;
    return pointRadial(perimeter?.angleAt(fraction) ?? fraction * 2 * Math.PI, 1);
  });
  // A trapezoid has longer links than a rectangle of the same height.
  if (count === 4) for (const point of points.slice(0, 2)) point[0] *= TRAPEZOID;
  const stretch = (axis: 0 | 1, centre: number, length: number): readonly number[] => {
    const [low = 0, high = 0] = rangeOf(points, (point) => point[axis]);
    return points.map((point) => Math.round(centre + (high - low < 0.01 ? 0 : (point[axis] - low) / (high - low) - 0.5) * length));
  };
  const heights = stretch(1, (box.top + box.bottom) / 2, height);
  return stretch(0, (box.left + box.right) / 2, width).map((x, i) => ({ x, y: heights[i] ?? 0 }));
}
