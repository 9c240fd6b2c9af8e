/** The sizes at which the ring is drawn, and checks of geometry that do not use the code under test. */
import { arcLayout } from './arc.ts';
import type { Point, StageLayout } from './layout.ts';
import { extentOf } from './layout.ts';
import { FOCUS_ABOVE } from './level.ts';
import { dividedRing, ringLayout } from './ring.ts';
import type { Area } from './space.ts';

/** Rings on a laptop, with More detail, in Present at 1280x720 and twice at 1024x768, in an embed of 800x480, and twice on a phone. */
export const STAGES = [
  [956, 465],
  [560, 400],
  [445, 335],
  [340, 330],
  [280, 330],
  [464, 280],
  [390, 258],
  [390, 212],
] as const;

/** The insets of a cluster that is too large for rows. */
export const INSETS = [
  [390, 112],
  [170, 260],
  [330, 290],
] as const;

export const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, i) => from + i);

/** The layout of one ring. In a large cluster node 1 leads the first side. */
export function layoutFor(sides: readonly (readonly number[])[], width: number, height: number, isInset = false): StageLayout {
  const count = sides.flat().length;
  if (count <= FOCUS_ABOVE) return sides.length > 1 ? dividedRing(sides, width, height) : ringLayout(count, width, height);
  const sectors = sides.map((nodes, side) => ({ nodes: nodes.filter((id) => id !== 1), side, class: 'in-step' as const }));
  return { ...arcLayout({ sectors, leader: 1, focus: [1] }, width, height), ...(isInset && { isInset }) };
}

export function intersect(a: Area, b: Area): boolean {
  return 2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height;
}

function touchesDisc({ x, y, width, height }: Area, centre: Point, radius: number): boolean {
  const nearest = (at: number, middle: number, size: number) => Math.max(middle - size / 2, Math.min(middle + size / 2, at));
  return Math.hypot(nearest(centre.x, x, width) - centre.x, nearest(centre.y, y, height) - centre.y) < radius - 0.01;
}

/** Describes each area that leaves the stage, or touches a node or another area. */
export function collisions(layout: StageLayout, areas: readonly Area[]): readonly string[] {
  return areas.flatMap((area, i) => {
    const { x, y, width, height } = area;
    const isOutside = x < width / 2 || y < height / 2 || x + width / 2 > layout.width || y + height / 2 > layout.height;
    return [
      ...(isOutside ? [`${i} is outside`] : []),
      ...layout.places.flatMap((place, n) => (touchesDisc(area, place, extentOf(layout, n + 1)) ? [`${i} is on node ${n + 1}`] : [])),
      ...areas.slice(0, i).flatMap((other, j) => (intersect(area, other) ? [`${i} is on ${j}`] : [])),
    ];
  });
}
