/**
 * The seats of a large cluster, on concentric ellipses. They depend only on the number of nodes and the size of the stage,
 * and are as large as they can be without touching.
 */

import { pointRadial } from 'd3';
import { type Perimeter, perimeterOf } from './ellipse.ts';
import { type Point, plainLayout, smallestGap } from './layout.ts';
import { type Detail, NODE_SIZE } from './node-size.ts';

export interface Seating {
  /** The seats, clockwise from the bottom, and the fraction of the outline at which each stands. */
  readonly places: readonly Point[];
  readonly fractions: readonly number[];
  readonly centre: Point;
  /** The sizes of the seated nodes and of the node in the middle. */
  readonly detail: Detail;
  readonly hub: Detail;
  /** Pixels from the outer row to the inner row, and free pixels from there to the node in the middle. */
  readonly depth: number;
  readonly room: number;
  /** Returns the point at a fraction of the outline, `depth` pixels inside the outer row. */
  readonly at: (fraction: number, depth: number) => Point;
}

interface Plan extends Pick<Seating, 'detail' | 'hub'> {
  readonly rows: number;
}

/** Below this shorter side, the seats take the whole width, and the node in the middle is at most medium. */
const ROOMY = 400;
const WIDEST = 1.7;
const TALLEST = 1.25;
/** In a larger cluster the seated nodes show no timers, even where they would fit, because each is painted in every animation frame. */
const MOST_WITH_TIMERS = 31;
const MOST_ROWS = 4;
/** Pixels between the outer row and the edge of the stage, between two rows, and between the inner row and the node in the middle. */
const GAP = { edge: 3, rows: 2.5, hub: 10 };

export function seatingOf(count: number, width: number, height: number): Seating {
  for (const plan of plans(count, Math.min(width, height))) {
    const seating = arrange(count, plan, width, height);
    if (seating.room < (plan.hub === 'tiny' ? 0 : GAP.hub)) continue;
    if (smallestGap(plainLayout(seating.centre, seating.places, plan.detail, width, height)) >= 0) return seating;
  }
  return arrange(count, { detail: 'dot', hub: 'dot', rows: MOST_ROWS }, width, height);
}

function* plans(count: number, side: number): Generator<Plan> {
  const hubs = (['full', 'medium', 'small', 'tiny'] as const).slice(side >= ROOMY ? 0 : 1);
  if (count <= MOST_WITH_TIMERS && side >= ROOMY) for (const hub of hubs.slice(0, 2)) yield { detail: 'small', hub, rows: 1 };
  for (const detail of ['tiny', 'dot'] as const)
    for (const hub of hubs) for (let rows = 1; rows <= MOST_ROWS; rows++) yield { detail, hub, rows };
}

function arrange(count: number, { detail, hub, rows: rowCount }: Plan, width: number, height: number): Seating {
  const { extent } = NODE_SIZE[detail];
  const { centre, shorter, at, lengthAt } = ellipses(width, height, extent + GAP.edge);
  const rows = Array.from({ length: rowCount }, (_, row) => ({ depth: row * (2 * extent + GAP.rows), count: 0 }));
  const spacing = (row: (typeof rows)[number]): number => lengthAt(row.depth) / (row.count + 1);
  for (let seated = 0; seated < count; seated++) rows.reduce((best, row) => (spacing(row) > spacing(best) ? row : best)).count++;
  const seats = rows.flatMap((row) =>
    Array.from({ length: row.count }, (_, i) => {
      const fraction = (i + 0.5) / row.count;
      return { fraction, place: at(fraction, row.depth) };
    }),
  );
  seats.sort((a, b) => a.fraction - b.fraction);
  const depth = rows.at(-1)?.depth ?? 0;
  const room = shorter - depth - extent - NODE_SIZE[hub].halo;
  return {
    places: seats.map(({ place }) => place),
    fractions: seats.map(({ fraction }) => fraction),
    centre,
    detail,
    hub,
    depth,
    room,
    at,
  };
}

interface Ellipses extends Pick<Seating, 'centre' | 'at'> {
  /** The shorter radius of the outer ellipse. */
  readonly shorter: number;
  readonly lengthAt: (depth: number) => number;
}

function ellipses(width: number, height: number, margin: number): Ellipses {
  const centre = { x: width / 2, y: height / 2 };
  const ry = Math.max(1, Math.min(height / 2 - margin, TALLEST * (width / 2 - margin)));
  const rx = Math.max(1, Math.min(width / 2 - margin, Math.min(width, height) < ROOMY ? width : ry * WIDEST));
  const radii = (depth: number): readonly [number, number] => [Math.max(1, rx - depth), Math.max(1, ry - depth)];
  const known = new Map<number, Perimeter>();
  const perimeter = (depth: number): Perimeter => {
    const result = known.get(depth) ?? perimeterOf(...radii(depth));
    known.set(depth, result);
    return result;
  };
  const at = (fraction: number, depth: number): Point => {
    const [x, y] = pointRadial(perimeter(depth).angleAt(fraction - Math.floor(fraction)) - Math.PI, 1);
    const [a, b] = radii(depth);
    return { x: Math.round((centre.x + x * a) * 2) / 2, y: Math.round((centre.y + y * b) * 2) / 2 };
  };
  return { centre, shorter: Math.min(rx, ry), at, lengthAt: (depth) => perimeter(depth).length };
}
