/** Seats the nodes of each band on a ring of their own, and decides whether a ring is legible. */
import { least, pointRadial, extent as rangeOf, sum } from 'd3';
import type { NodeId } from '#raft';
import { perimeterOf } from '../ellipse.ts';
import { type Band, type Box, LANE, type Point } from '../layout.ts';
import { type Detail, NODE_SIZE } from '../node-size.ts';
import { EDGE, labelMargins, labelSizes, type Margins } from '../places/label-sizes.ts';
import { distanceToSegment } from '../space.ts';
import { heightOf, widthOf } from './areas.ts';

/** The shortest link, in pixels, that has room for an arrow. */
const SHORTEST_LINK = 24;
/** A ring leaves room at its sides only while its links are this long, and have room for a label. */
const LABELLED_LINK = 56;
/** The room that is tried at the sides of a ring, as multiples of a note's least width. */
const SIDE_ROOM = [1.25, 1];
/** Pixels by which a band may be lower than its nodes' margins. */
const TOLERANCE = 2;
/** Up to this many nodes are spaced by angle; more are spaced evenly along the outline. */
const REGULAR = 5;
/** The width of a flat ring, as a multiple of its nodes' extent. */
const WIDEST_LINK = 10;
/** The upper edge of four nodes, as a fraction of the lower. */
const TRAPEZOID = 0.45;

/** A ring is legible if each link has room for an arrow, and keeps `clearance` pixels from the centres of the other nodes. */
export function isLegible(
  places: readonly Point[],
  detail: Detail,
  shortestLink: number = SHORTEST_LINK,
  clearance: number = NODE_SIZE[detail].radius + LANE,
): boolean {
  const { extent } = NODE_SIZE[detail];
  const isClear = (from: Point, to: Point): boolean =>
    Math.hypot(to.x - from.x, to.y - from.y) >= 2 * extent + shortestLink &&
    places.every((other) => other === from || other === to || distanceToSegment({ from, to }, other) >= clearance);
  return places.every((from, i) => places.slice(0, i).every((to) => isClear(from, to)));
}

interface Seats {
  readonly detail: Detail;
  /** By node. */
  readonly places: readonly Point[];
  readonly isLegible: boolean;
}

/** Returns the seats of all bands at one size of node. `isFlat`: no room is kept above and below the rings. */
export function seatBands(bands: readonly Band[], detail: Detail, isFlat: boolean): Seats {
  const count = sum(bands, (band) => band.nodes.length);
  const places: Point[] = [];
  // A link may pass under the badge of a small node, because rows would be the only alternative.
  const clearance = detail === 'small' ? undefined : labelSizes(detail).below + LANE;
  let areAllLegible = true;
  for (const { nodes, box } of bands) {
    const ring = roomiestRing(box, nodes.length, detail, isFlat);
    const { top, bottom } = labelMargins(detail, 'beside');
    areAllLegible &&= heightOf(box) >= top + bottom - TOLERANCE && isLegible(ring, detail, SHORTEST_LINK, clearance);
    const order = nearestTurn(nodes, ring, count);
    for (const [position, place] of ring.entries()) places[(order[position] ?? 0) - 1] = place;
  }
  return { detail, places, isLegible: areAllLegible };
}

/** A ring leaves room for notes above and below it while its links stay long and clear of the badges. Otherwise they stand at its sides. */
function roomiestRing(box: Box, count: number, detail: Detail, isFlat: boolean): readonly Point[] {
  const { extent } = NODE_SIZE[detail];
  const { below, beside, noteWidth } = labelSizes(detail);
  const rooms = (['around', 'above', 'beside'] as const).map((room) => labelMargins(detail, room));
  const fitting = rooms.filter(({ top, bottom }) => !isFlat && top + bottom <= heightOf(box));
  const ringWith = (margins: Margins, side: number): readonly Point[] => ringIn(box, count, extent, { ...margins, side });
  const sides = SIDE_ROOM.map((factor) => beside + factor * noteWidth + EDGE);
  const roomy = fitting.flatMap((margins) => sides.map((side) => ringWith(margins, side)));
  const flat = labelMargins(detail, 'beside');
  const tight = [...sides, flat.side].map((side) => ringWith(flat, side));
  return (
    roomy.find((ring) => isLegible(ring, detail, LABELLED_LINK, below + LANE)) ??
    tight.find((ring) => isLegible(ring, detail, LABELLED_LINK)) ??
    tight.find((ring) => isLegible(ring, detail)) ??
    ringWith(flat, flat.side)
  );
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

/** Stretches a ring over a box, clockwise from the top left. */
function ringIn(box: Box, count: number, extent: number, margins: Margins): readonly Point[] {
  const free = Math.max(0, heightOf(box) - margins.top - margins.bottom);
  const width = Math.min(widthOf(box) - 2 * margins.side, Math.max(WIDEST_LINK * extent, 2 * free));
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
  const heights = stretch(1, (box.top + margins.top + box.bottom - margins.bottom) / 2, height);
  return stretch(0, (box.left + box.right) / 2, width).map((x, i) => ({ x, y: heights[i] ?? 0 }));
}
