/** The place of the client's figure, and its arrows. */

import type { NodeId } from '#raft';
import { extentOf, type Point, placeOf, type StageLayout } from './layout.ts';
import type { Size } from './space.ts';

/** Pixels: the width of the figure, and the height of a tag with its gap. */
export const CLIENT = { figure: 24, tag: 24 } as const;
/** How far an arrow may bend, in pixels at its control point, and its distance from the nodes that it passes. */
const BENDS = [0, 40, -40, 80, -80, 130, -130, 190, -190];
const CLEARANCE = 8;

/** Returns the preferred centre of the figure with its tags: in the upper left corner. */
export function clientPlace({ terse }: StageLayout, { width, height }: Size): Point {
  const margin = terse ? 3 : 12;
  return { x: width / 2 + margin, y: height / 2 + margin };
}

/** Returns the SVG paths of an arrow between the client and a node. It bends around the other nodes. */
export function clientArrow(
  layout: StageLayout,
  client: Point,
  node: NodeId,
  isResponse: boolean,
): { readonly line: string; readonly head: string } {
  const target = placeOf(layout, node);
  const [dx, dy] = [target.x - client.x, target.y - client.y];
  const length = Math.hypot(dx, dy) || 1;
  const controls = BENDS.map((bend) => ({ x: client.x + dx / 2 - (bend * dy) / length, y: client.y + dy / 2 + (bend * dx) / length }));
  const isClear = (control: Point): boolean =>
    [0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9].every((t) => {
      const at = (axis: 'x' | 'y'): number => (1 - t) * (1 - t) * client[axis] + 2 * t * (1 - t) * control[axis] + t * t * target[axis];
      const [x, y] = [at('x'), at('y')];
      return (
        x > 0 &&
        y > 0 &&
        layout.places.every((place, i) => i + 1 === node || Math.hypot(place.x - x, place.y - y) > extentOf(layout, i + 1) + CLEARANCE)
      );
    });
  const control = controls.find(isClear) ?? (controls[0] as Point);
  const towards = (from: Point, distance: number, side: number = 0): string => {
    const scale = Math.hypot(control.x - from.x, control.y - from.y) || 1;
    const [ux, uy] = [(control.x - from.x) / scale, (control.y - from.y) / scale];
    return `${(from.x + ux * distance - uy * side).toFixed(1)} ${(from.y + uy * distance + ux * side).toFixed(1)}`;
  };
  const [tip, gap] = isResponse ? [client, 0] : [target, extentOf(layout, node)];
  return {
    line: `M${towards(client, 3)}Q${control.x.toFixed(1)} ${control.y.toFixed(1)} ${towards(target, extentOf(layout, node) + 3)}`,
    head: `M${towards(tip, gap)}L${towards(tip, gap + 11, 5)}L${towards(tip, gap + 11, -5)}Z`,
  };
}
