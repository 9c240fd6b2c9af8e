/** The place of the client's figure, and its arrows. */

import type { NodeId } from '#raft';
import { curvePoint, extentOf, type Point, placeOf, type StageLayout } from './layout.ts';
import type { Area, Size } from './space.ts';

/** Pixels: the width of the figure, and the height of a tag with its gap. */
export const CLIENT = { figure: 24, tag: 24 } as const;
/** How far an arrow may bend, in pixels at its control point, and its distance from the nodes that it passes. */
const BENDS = [0, 40, -40, 80, -80, 130, -130, 190, -190];
const CLEARANCE = 8;
const SAMPLES = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];

/** Returns the preferred centre of the figure with its tags: in the upper left corner. */
export function clientPlace({ terse }: StageLayout, { width, height }: Size): Point {
  const margin = terse ? 3 : 12;
  return { x: width / 2 + margin, y: height / 2 + margin };
}

/** Returns the SVG paths of an arrow between the client and a node. It bends around the other nodes, and if it can around the labels. */
export function clientArrow(
  layout: StageLayout,
  client: Point,
  node: NodeId,
  isResponse: boolean,
  labels: readonly Area[],
): { readonly line: string; readonly head: string } {
  const target = placeOf(layout, node);
  const [dx, dy] = [target.x - client.x, target.y - client.y];
  const length = Math.hypot(dx, dy) || 1;
  const controls = BENDS.map((bend) => ({ x: client.x + dx / 2 - (bend * dy) / length, y: client.y + dy / 2 + (bend * dx) / length }));
  const gap = extentOf(layout, node);
  const others = layout.places.flatMap(({ x, y }, i) => (i + 1 === node ? [] : { x, y, radius: extentOf(layout, i + 1) + CLEARANCE }));
  // Counting stops at `limit`, because a large cluster has many nodes and labels to test.
  const cost = (control: Point, limit: number): number => {
    const reach = (gap + 6) / (Math.hypot(control.x - target.x, control.y - target.y) || 1);
    const head = { x: target.x + (control.x - target.x) * reach, y: target.y + (control.y - target.y) * reach };
    const hitsNode = ({ x, y }: Point): boolean =>
      x < 0 ||
      y < 0 ||
      x > layout.bounds.right ||
      y > layout.bounds.bottom ||
      others.some((other) => Math.abs(other.x - x) < other.radius && Math.hypot(other.x - x, other.y - y) < other.radius);
    const hitsLabel = (point: Point): boolean =>
      labels.some(({ x, y, width, height }) => Math.abs(point.x - x) < width / 2 + 3 && Math.abs(point.y - y) < height / 2 + 3);
    let sum = 3 * Number(hitsLabel(head));
    for (const t of SAMPLES) {
      if (sum >= limit) break;
      const point = curvePoint({ from: client, control, to: target }, t);
      sum += 10 * Number(hitsNode(point)) + Number(hitsLabel(point));
    }
    return sum;
  };
  let [control, least] = [client, Number.POSITIVE_INFINITY];
  for (const candidate of controls) {
    const found = least === 0 ? 0 : cost(candidate, least);
    if (found < least) [control, least] = [candidate, found];
  }
  const towards = (from: Point, distance: number, side: number = 0): string => {
    const scale = Math.hypot(control.x - from.x, control.y - from.y) || 1;
    const [ux, uy] = [(control.x - from.x) / scale, (control.y - from.y) / scale];
    return `${(from.x + ux * distance - uy * side).toFixed(1)} ${(from.y + uy * distance + ux * side).toFixed(1)}`;
  };
  const [tip, offset] = isResponse ? [client, 0] : [target, gap];
  return {
    line: `M${towards(client, 3)}Q${control.x.toFixed(1)} ${control.y.toFixed(1)} ${towards(target, gap + 3)}`,
    head: `M${towards(tip, offset)}L${towards(tip, offset + 11, 5)}L${towards(tip, offset + 11, -5)}Z`,
  };
}
