/** The way of a message: straight across a ring, in a bracket between two rows, or up to a wall. */

import { range } from 'd3';
import type { NodeId } from '#raft';
import { directions, inside } from './candidates.ts';
import { bandOf, extentOf, type Point, placeOf, radiusOf, type StageLayout } from './layout.ts';
import type { MessageLook, Traveller } from './message-spots.ts';
import { distancePastBadge } from './places/badge.ts';
import { nameSlots, slotsBeside, TRUNK, waitingSlots } from './row-labels.ts';
import type { Area, Segment, Size } from './space.ts';
import { tokenSide } from './token.ts';

export interface Route extends Pick<Traveller, 'line' | 'slots' | 'trailTo' | 'endsAtWall' | 'namePlaces'> {
  /** Returns the SVG path of the arrow for a message that stands at a point. */
  readonly pathTo: (point: Point, look: MessageLook) => string;
  /** Returns the path of the rest of its way. Absent if `pathTo` already reaches its end. */
  readonly pathFrom?: (point: Point) => string;
  /** The direction of the cross before a label, in degrees. `none`: the label has no tip. */
  readonly arrowhead: number | 'none';
}

/** Pixels between two places on a wall, and the room for the cross before a label. */
const WALL_STEP = 10;
const CROSS = 16;
const CORNER = 7;
/** Pixels between a token and its name. */
const NAME_GAP = 6;

const round = Math.round;
const straight = ({ from, to }: Segment): string => `M${round(from.x)} ${round(from.y)}L${round(to.x)} ${round(to.y)}`;

function withStraightTrail(trailTo: (label: Point) => Segment): Pick<Route, 'trailTo' | 'pathTo'> {
  return { trailTo, pathTo: (point, look) => (look === 'addressed' ? '' : straight(trailTo(point))) };
}

/** Each direction of a link has its own lane, on its right-hand side. The lanes are so far apart that their tokens can pass. */
export function laneOf(layout: StageLayout, sender: NodeId, receiver: NodeId): Segment {
  const [start, end] = [placeOf(layout, sender), placeOf(layout, receiver)];
  const length = Math.max(1, Math.hypot(end.x - start.x, end.y - start.y));
  const [x, y] = [(end.x - start.x) / length, (end.y - start.y) / length];
  const aside = Math.min(tokenSide(layout), layout.radius) / 2;
  const at = (along: number): Point => ({ x: start.x + x * along - y * aside, y: start.y + y * along + x * aside });
  const rimOf = (node: NodeId): number => (radiusOf(layout, node) + extentOf(layout, node)) / 2;
  const leaves = Math.max(rimOf(sender), distancePastBadge(layout, sender, at(0), { x, y }));
  const arrives = Math.max(rimOf(receiver), distancePastBadge(layout, receiver, at(length), { x: -x, y: -y }));
  const shrink = Math.min(1, (0.96 * length) / (leaves + arrives));
  return { from: at(leaves * shrink), to: at(length - arrives * shrink) };
}

/** Returns the places around a token, those on the outer side of its lane first. */
function aroundToken({ from, to }: Segment, token: Area, size: Size): readonly Area[] {
  const [across, down] = [(token.width + size.width) / 2 + NAME_GAP, (token.height + size.height) / 2 + NAME_GAP];
  return directions({ x: from.y - to.y, y: to.x - from.x }).map(({ x, y }) => {
    const longer = Math.max(Math.abs(x), Math.abs(y));
    return { ...size, x: token.x + (x / longer) * across, y: token.y + (y / longer) * down };
  });
}

/** `line` replaces the link, for a message that has a connection of its own. */
export function ringRoute(layout: StageLayout, sender: NodeId, receiver: NodeId, line?: Segment): Route {
  const { from, to } = line ?? laneOf(layout, sender, receiver);
  return {
    line: { from, to },
    namePlaces: (token, size) => aroundToken({ from, to }, token, size),
    ...withStraightTrail((label) => ({ from, to: label })),
    pathFrom: (point) => straight({ from: point, to }),
    arrowhead: 'none',
  };
}

/** The places on a wall at height `y`, nearest to `x` first. */
function wallSlots({ bounds }: StageLayout, { x, y }: Point, { width }: Size): readonly Point[] {
  const places = range(bounds.left + width / 2 + CROSS, bounds.right - width / 2, WALL_STEP);
  return places.sort((a, b) => Math.abs(a - x) - Math.abs(b - x)).map((each) => ({ x: each, y }));
}

/** A message that cannot cross ends on the wall at height `y`. */
export function wallRoute(layout: StageLayout, sender: NodeId, receiver: NodeId, y: number): Route {
  const centre = placeOf(layout, sender);
  // The label leans towards its receiver, so that the labels for several receivers keep their order.
  const onTheWay = { x: centre.x + Math.sign(placeOf(layout, receiver).x - centre.x) * WALL_STEP, y };
  // Where several sides lie behind the wall, it stays before that of its receiver.
  const slots: Route['slots'] = (_, size) => {
    const facing = inside(bandOf(layout, receiver).box, onTheWay, size);
    return wallSlots(layout, { x: inside(bandOf(layout, sender).box, facing, size).x, y }, size);
  };
  const arrowhead = 180;
  if (layout.rows !== undefined) {
    // Upward arrows also take the line nearest to the heads, because waiting labels cover the other.
    const { line, path } = bracket(layout, sender, y, TRUNK.down);
    // The label stands right of the arrow's end.
    const beside: Route['slots'] = (_, size) => wallSlots(layout, { x: line.to.x + CROSS + size.width / 2, y }, size);
    return { line, slots: beside, pathTo: (_, look) => (look === 'addressed' ? '' : `${path}V${y}`), arrowhead, endsAtWall: true };
  }
  const trailTo = (to: Point): Segment => {
    const scale = radiusOf(layout, sender) / Math.hypot(to.x - centre.x, to.y - centre.y);
    return { from: { x: centre.x + (to.x - centre.x) * scale, y: centre.y + (to.y - centre.y) * scale }, to };
  };
  const from = { x: centre.x, y: centre.y + Math.sign(y - centre.y) * extentOf(layout, sender) };
  return { line: { from, to: { x: centre.x, y } }, slots, ...withStraightTrail(trailTo), arrowhead, endsAtWall: true };
}

/** Returns the vertical line `trunk` pixels left of the heads, from a sender's row to the height `y`, and the path onto it. */
function bracket(layout: StageLayout, sender: NodeId, y: number, trunk: number): { readonly line: Segment; readonly path: string } {
  const start = placeOf(layout, sender);
  const direction = y >= start.y ? 1 : -1;
  const headsStart = layout.rows?.headsStart ?? 0;
  const x = headsStart - trunk;
  // It leaves off the middle, where an arrow arrives.
  const leaves = start.y + direction * 4;
  const path = `M${headsStart + 2} ${leaves}H${x + CORNER}q${-CORNER} 0 ${-CORNER} ${direction * CORNER}`;
  return { line: { from: { x, y: start.y }, to: { x, y } }, path };
}

/** A request has its label in the receiver's row, and a reply in the sender's, so the messages of one exchange never share a row. */
export function rowRoute(layout: StageLayout, sender: NodeId, receiver: NodeId, isReply: boolean): Route {
  const { y } = placeOf(layout, receiver);
  const { line, path } = bracket(layout, sender, y, y >= placeOf(layout, sender).y ? TRUNK.down : TRUNK.up);
  const direction = Math.sign(y - line.from.y);
  const tip = (layout.rows?.headsStart ?? 0) + 1;
  const arrow = `${path}V${y - direction * CORNER}q0 ${direction * CORNER} ${CORNER} ${direction * CORNER}H${tip}m-5-4 5 4-5 4`;
  const [own, other] = isReply ? [sender, receiver] : [receiver, sender];
  // A waiting label names its link, so it may also stand in another row.
  const rows = [...new Set([own, other, ...bandOf(layout, receiver).nodes])];
  return {
    line,
    namePlaces: (_, size) => nameSlots(layout, own, size),
    slots: (look, size) => {
      if (look === 'sign') return undefined;
      return look === 'addressed' ? rows.flatMap((node) => waitingSlots(layout, node, size)) : slotsBeside(layout, own, size);
    },
    pathTo: (point, look) => {
      if (look === 'addressed') return '';
      // A short line ties the label to its arrow.
      return look === 'sign' ? arrow : `${arrow}M${round(point.x)} ${round(point.y)}H${line.from.x + CORNER}`;
    },
    arrowhead: 'none',
  };
}
