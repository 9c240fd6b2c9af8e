/** Finds the free part of a horizontal strip beside a node. */
import { max, min } from 'd3';
import type { NodeId } from '#raft';
import { type Box, bandOf, type Point, placeOf, type StageLayout } from '../layout.ts';
import type { Area } from '../space.ts';
import { EDGE, labelSizes, MOST_WITH_PLACES } from './label-sizes.ts';

type Interval = readonly [left: number, right: number];

/** The horizontal and vertical distances, in pixels, that a label keeps from the links. */
const LINK_CLEARANCE = { x: 8, y: 4 };
/** The top and bottom links of a larger ring are nearly level, so a label must also stay above or below their lanes. */
const LEVEL_LINK_CLEARANCE = 12;
/** Pixels between two labels on one line. */
export const APART = 4;

export function boxOf({ x, y, width, height }: Area): Box {
  return { left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
}

export function sharesHeight(a: Pick<Box, 'top' | 'bottom'>, b: Pick<Box, 'top' | 'bottom'>): boolean {
  return a.top < b.bottom && b.top < a.bottom;
}

/** Returns the stretch of a strip that the links of a band cover. All links lie within the polygon of the band's nodes. */
function linkInterval(corners: readonly Point[], top: number, bottom: number): readonly Interval[] {
  const clearance = corners.length > MOST_WITH_PLACES ? LEVEL_LINK_CLEARANCE : LINK_CLEARANCE.y;
  const [upper, lower] = [top - clearance, bottom + clearance];
  const crossings = corners.flatMap((to, position) => {
    const from = corners.at(position - 1) ?? to;
    const heights = [upper, lower].filter((y) => (from.y - y) * (to.y - y) < 0);
    const onEdge = heights.map((y) => from.x + ((to.x - from.x) * (y - from.y)) / (to.y - from.y));
    return to.y >= upper && to.y <= lower ? [...onEdge, to.x] : onEdge;
  });
  if (crossings.length === 0) return [];
  return [[(min(crossings) ?? 0) - LINK_CLEARANCE.x, (max(crossings) ?? 0) + LINK_CLEARANCE.x]];
}

/** Returns the stretches of a strip that a node and its badge cover. */
function nodeIntervals(layout: StageLayout, { x, y }: Point, top: number, bottom: number): readonly Interval[] {
  const { badge, line, beside, above } = labelSizes(layout.detail);
  const radius = Math.min(beside, above);
  const distance = Math.max(0, top - y, y - bottom);
  const halfChord = Math.sqrt(Math.max(0, radius * radius - distance * distance));
  const meetsBadge = badge !== undefined && sharesHeight({ top, bottom }, { top: y + badge.y - line / 2, bottom: y + badge.y + line / 2 });
  const halfWidth = Math.max(halfChord, meetsBadge ? badge.width / 2 + EDGE : 0);
  return halfWidth === 0 ? [] : [[x - halfWidth, x + halfWidth]];
}

/**
 * Returns the free part of the strip from `top` to `bottom` that contains `x`, or else the nearest one in the direction `side`.
 * It keeps clear of the nodes, the links, the headings and `taken`. Returns undefined if the node's band has no such part.
 */
export function freeSpan(
  layout: StageLayout,
  node: NodeId,
  { top, bottom, x, side }: { readonly top: number; readonly bottom: number; readonly x: number; readonly side: number },
  taken: readonly Box[] = [],
): Box | undefined {
  const { box, nodes } = bandOf(layout, node);
  if (top < box.top || bottom > box.bottom) return undefined;
  const corners = nodes.map((id) => placeOf(layout, id));
  const blocked = [
    ...linkInterval(corners, top, bottom),
    ...corners.flatMap((corner) => nodeIntervals(layout, corner, top, bottom)),
    ...[...layout.reserved.map(boxOf), ...taken]
      .filter((other) => sharesHeight(other, { top, bottom }))
      .map(({ left, right }): Interval => [left - APART, right + APART]),
  ];
  const free = freeIntervals([box.left + EDGE, box.right - EDGE], blocked);
  const found = side < 0 ? free.findLast(([left]) => left <= x) : free.find(([, right]) => right >= x);
  return found && { left: found[0], right: found[1], top, bottom };
}

function freeIntervals([start, end]: Interval, blocked: readonly Interval[]): readonly Interval[] {
  const free: Interval[] = [];
  let next = start;
  for (const [left, right] of [...blocked, [end, end] as const].sort((a, b) => a[0] - b[0])) {
    if (Math.min(left, end) > next) free.push([next, Math.min(left, end)]);
    next = Math.max(next, right);
  }
  return free;
}
