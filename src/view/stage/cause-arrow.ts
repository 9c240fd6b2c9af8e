/** The arrow of the message that has caused a step, from its sender to its receiver. Its name stands in the sender's note. */

import type { Message } from '#raft';
import { messageShape } from '../frame/index.ts';
import { type Point, placeOf, type StageLayout } from './layout.ts';
import { ringRoute, rowRoute } from './routes.ts';
import type { Segment } from './space.ts';
import { tokenSide } from './token.ts';
import { wallPart } from './walls.ts';

export interface CauseArrow {
  /** The line that tokens and labels keep clear of. */
  readonly line: Segment;
  readonly thickness: number;
  /** SVG paths: the shaft is stroked, and the head is filled. */
  readonly shaft: string;
  readonly head: string;
}

/** Returns undefined if one of the two nodes is not on the stage, or if a partition has separated them since the message was sent. */
export function causeArrow(layout: StageLayout, message: Pick<Message, 'type' | 'from' | 'to'>): CauseArrow | undefined {
  const { from, to } = message;
  if (from === to || [from, to].some((node) => layout.places[node - 1] === undefined)) return undefined;
  if (crossesWall(layout, message)) return undefined;

  if (layout.rows !== undefined) {
    const isReply = messageShape(message.type) === 'reply';
    const { line, pathTo } = rowRoute(layout, from, to, isReply);
    const tip = { x: layout.rows.headsStart + 5, y: line.to.y };
    const { head } = arrowPaths({ from: line.to, to: tip }, 5);
    return { line, thickness: 4, shaft: pathTo(line.to, 'sign'), head };
  }

  const { line } = ringRoute(layout, from, to);
  const thickness = Math.round(tokenSide(layout) * 0.3);
  return { line, thickness, ...arrowPaths(line, thickness) };
}

export function crossesWall(layout: StageLayout, { from, to }: Pick<Message, 'from' | 'to'>): boolean {
  return wallPart(layout.walls, placeOf(layout, from), placeOf(layout, to)) !== undefined;
}

function directionOf({ from, to }: Segment): Point & { readonly length: number } {
  const length = Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
  return { x: (to.x - from.x) / length, y: (to.y - from.y) / length, length };
}

export function arrowPaths(line: Segment, thickness: number): Pick<CauseArrow, 'shaft' | 'head'> {
  const { x, y, length } = directionOf(line);
  const head = Math.min(3 * thickness, length * 0.7);
  const point = (back: number, aside: number): string =>
    `${(line.to.x - x * back - y * aside).toFixed(1)} ${(line.to.y - y * back + x * aside).toFixed(1)}`;
  return {
    shaft: `M${point(length, 0)}L${point(head, 0)}`,
    head: `M${point(0, 0)}L${point(head, 1.5 * thickness)}L${point(head, -1.5 * thickness)}Z`,
  };
}
