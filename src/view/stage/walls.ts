/** The wall between the two sides of a partition: where it stands, and what it stops. */
import type { NodeId } from '#raft';
import type { Point, StageLayout } from './layout.ts';
import { curvePoint, placeOf } from './layout.ts';
import type { Area } from './space.ts';

/** A line across the stage that no message passes, as a row of points. */
export type Wall = readonly Point[];

/** How far a wall reaches beyond the line between two neighbours, in node radii. */
const OVERSHOOT = 1.1;
/** Pieces of the curve of a wall. */
const PIECES = 16;

/**
 * Returns a wall around each side but one, or spokes if three or more sides stand side by side.
 * Sides that interleave have no wall, because it would cross links that work.
 */
export function partitionWalls(layout: StageLayout, groups: readonly (readonly NodeId[])[]): readonly Wall[] {
  if (groups.length < 2) return [];
  const gaps = groups.map((nodes) => gapsAround(layout, nodes));
  const compact = gaps.filter((each): each is [Point, Point] => each.length === 2);
  if (compact.length < groups.length - 1) return [];
  if (compact.length === groups.length && groups.length > 2) return compact.map(([gap]) => [layout.centre, gap]);
  return compact.slice(0, groups.length - 1).map(([from, to]) => {
    // Several walls stay shallow, because links that work pass between them.
    const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
    const shallow = { x: (middle.x + layout.centre.x) / 2, y: (middle.y + layout.centre.y) / 2 };
    const curve = { from, control: groups.length === 2 ? layout.centre : shallow, to };
    return Array.from({ length: PIECES + 1 }, (_, i) => curvePoint(curve, i / PIECES));
  });
}

/** The gaps of the ring at which a side ends, then those at which it begins. */
function gapsAround(layout: StageLayout, side: readonly NodeId[]): readonly Point[] {
  const count = layout.places.length;
  const next = (id: NodeId): NodeId => (id % count) + 1;
  const previous = (id: NodeId): NodeId => id - 1 || count;
  const ends = side.filter((id) => !side.includes(next(id)));
  const beginnings = side.map(previous).filter((id) => !side.includes(id));
  return [...ends, ...beginnings].map((id) => outward(layout, id, next(id)));
}

/** How far along (0..1) the straight line from `a` to `b` meets a wall first; undefined when it meets none. */
export function wallPart(walls: readonly Wall[], a: Point, b: Point): number | undefined {
  let first: number | undefined;
  for (const wall of walls) {
    for (let i = 1; i < wall.length; i++) {
      const part = crossing(a, b, wall[i - 1] as Point, wall[i] as Point);
      if (part !== undefined && (first === undefined || part < first)) first = part;
    }
  }
  return first;
}

/** Pixels from the middle of a wall to its edge. */
const HALF_THICKNESS = 4;

/** Returns whether a wall crosses the edge of an area. */
export function isOnWall(walls: readonly Wall[], { x, y, width, height }: Area): boolean {
  const corner = (dx: number, dy: number): Point => ({
    x: x + dx * (width / 2 + HALF_THICKNESS),
    y: y + dy * (height / 2 + HALF_THICKNESS),
  });
  const corners = [corner(-1, -1), corner(1, -1), corner(1, 1), corner(-1, 1)];
  return corners.some((from, i) => wallPart(walls, from, corners.at(i - 1) ?? from) !== undefined);
}

/** Where on a-b the piece p-q crosses it, 0..1 of a-b. */
export function crossing(a: Point, b: Point, p: Point, q: Point): number | undefined {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const ex = q.x - p.x;
  const ey = q.y - p.y;
  const area = dx * ey - dy * ex;
  if (area === 0) return undefined;
  const along = ((p.x - a.x) * ey - (p.y - a.y) * ex) / area;
  const across = ((p.x - a.x) * dy - (p.y - a.y) * dx) / area;
  return along >= 0 && along <= 1 && across >= 0 && across <= 1 ? along : undefined;
}

/** A point in the gap between two neighbours, a little outside the ring. */
function outward(layout: StageLayout, a: NodeId, b: NodeId): Point {
  const p = placeOf(layout, a);
  const q = placeOf(layout, b);
  const { centre } = layout;
  if (layout.places.length === 2) {
    const side = a < b ? 1 : -1;
    return { x: centre.x + side * layout.width * 0.3, y: centre.y };
  }
  const dx = (p.x + q.x) / 2 - centre.x;
  const dy = (p.y + q.y) / 2 - centre.y;
  const scale = 1 + (OVERSHOOT * layout.radius) / (Math.hypot(dx, dy) || 1);
  return { x: centre.x + dx * scale, y: centre.y + dy * scale };
}
