/**
 * Pulls one ring apart for a partition. A horizontal wall separates the largest side from the others, and vertical walls separate those
 * from each other. Each side thus has a rectangle, so a wall crosses every cut link and no other.
 */
import { range } from 'd3';
import type { NodeId } from '#raft';
import type { Box, Point, StageLayout } from './layout.ts';
import { NODE_SIZE } from './node-size.ts';
import type { Segment, Size } from './space.ts';

type Side = readonly NodeId[];

/** The places are seats, in clockwise order. */
type Seats = Pick<StageLayout, 'places' | 'detail'>;

/** A side's rectangle, and the distance by which its seats have moved. */
export interface RingPart {
  readonly nodes: Side;
  readonly box: Box;
  readonly shift: Point;
}

interface Division<Ring> extends Pick<StageLayout, 'places' | 'walls'> {
  /** The ring before it is pulled apart, and the node of each of its seats. */
  readonly ring: Ring;
  readonly order: readonly NodeId[];
  readonly parts: readonly RingPart[];
}

/** Pixels between a wall and the nearest node. */
const CLEARANCE = 4;
/** Further pixels before the largest side, so that the wall and its labels pass its nodes and their badges. */
const WALL_LABELS = 9;
/** Fractions of the stage: the room for the smaller sides' labels, and the most that all vertical walls take. */
const SHARE = { labels: 0.1, walls: 0.3 };
/** A lower stage needs that room for its nodes. */
const LABELLED_FROM = 150;

/** `sides` are ordered by their lowest node. `fit` returns a whole ring for a size. */
export function divideRing<Ring extends Seats>(sides: readonly Side[], size: Size, fit: (size: Size) => Ring): Division<Ring> {
  const { width, height } = size;
  const whole = fit(size);
  const stage = { left: 0, top: 0, right: width, bottom: height };
  const largest = sides.reduce((best, nodes) => (nodes.length > best.length ? nodes : best));
  const others = sides.filter((nodes) => nodes !== largest);
  if (others.length === 0)
    return { ring: whole, order: largest, places: whole.places, walls: [], parts: [{ nodes: largest, box: stage, shift: { x: 0, y: 0 } }] };

  const margin = NODE_SIZE[whole.detail].extent + CLEARANCE;
  const labels = height < LABELLED_FROM ? 0 : SHARE.labels * height;
  const gap = { x: Math.min(2 * margin, (SHARE.walls * width) / (others.length - 1)), y: Math.round(2 * margin + labels) };
  const spread = gap.x * (others.length - 1);
  const ring = fit({ width: width - spread, height: height - gap.y });
  const seatAt = (position: number = 0): Point => ring.places[position] ?? { x: 0, y: 0 };
  const count = ring.places.length;
  const isAbove = largest === sides[0];
  const direction = isAbove ? 1 : -1;
  const byHeight = range(count).sort((a, b) => direction * (seatAt(a).y - seatAt(b).y));
  const order: NodeId[] = [];
  const places: Point[] = [];
  // Ids ascend clockwise from the seat `opposite`, which lies beyond the wall.
  const seat = (part: RingPart, positions: number[], opposite: number = 0): RingPart => {
    positions.sort((a, b) => ((a + count - opposite) % count) - ((b + count - opposite) % count));
    for (const [i, position] of positions.entries()) {
      const node = part.nodes[i] ?? 0;
      order[position] = node;
      places[node - 1] = { x: seatAt(position).x + part.shift.x, y: seatAt(position).y + part.shift.y };
    }
    return part;
  };

  const shift = { x: spread / 2, y: isAbove ? 0 : gap.y };
  const y = seatAt(byHeight[largest.length - 1]).y + shift.y + direction * (margin + Math.min(labels, WALL_LABELS));
  const above = { ...stage, bottom: y };
  const below = { ...stage, top: y };
  const parts = [seat({ nodes: largest, box: isAbove ? above : below, shift }, byHeight.slice(0, largest.length), byHeight.at(-1))];
  const walls: Segment[] = [{ from: { x: 0, y }, to: { x: width, y } }];
  const free = byHeight.slice(largest.length).sort((a, b) => seatAt(a).x - seatAt(b).x);
  let left = 0;
  for (const [i, nodes] of others.entries()) {
    const positions = free.splice(0, nodes.length);
    const right = free.length === 0 ? width : (seatAt(positions.at(-1)).x + seatAt(free[0]).x) / 2 + (i + 0.5) * gap.x;
    const box = { ...(isAbove ? below : above), left, right };
    parts.push(seat({ nodes, box, shift: { x: i * gap.x, y: gap.y - shift.y } }, positions, byHeight[0]));
    if (free.length > 0) walls.push({ from: { x: right, y: box.top }, to: { x: right, y: box.bottom } });
    left = right;
  }
  return { ring, order, places, walls, parts };
}
