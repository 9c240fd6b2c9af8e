/** The space that nodes take, and the room around them. */
import { polygonContains } from 'd3';
import type { NodeId } from '#raft';
import { beside, directions } from './candidates.ts';
import type { Point, StageLayout } from './layout.ts';
import { bandOf, extentOf, placeOf } from './layout.ts';
import { badgeArea } from './places/badge.ts';
import type { Area, Size } from './space.ts';
import { crosses, Space } from './space.ts';

/** The space taken by the nodes, their badges, the headings and, in rows, the nodes' words and logs. `padding` is added around each node. */
export function nodeSpace(layout: StageLayout, padding: number = 0): Space {
  const space = new Space(layout.bounds);
  for (const [i, place] of layout.places.entries()) space.takeDisc(place, extentOf(layout, i + 1) + padding);
  for (const badge of layout.places.flatMap((_, i) => badgeArea(layout, i + 1) ?? [])) space.take(badge);
  for (const area of layout.reserved) space.take(area);
  // Labels keep off the walls. Between bands, a horizontal wall stays free for the messages that end there.
  if (layout.bands.length === 0) for (const wall of layout.walls) space.takeLine(wall);
  for (const { box } of layout.bands) {
    const isAtWall = layout.walls.some(({ from, to }) => from.x === box.left && to.x === box.left);
    if (isAtWall) space.takeLine({ from: { x: box.left, y: box.top }, to: { x: box.left, y: box.bottom } });
  }
  if (layout.rows === undefined) return space;
  const { wordsStart, wordsEnd, height } = layout.rows;
  for (const { y } of layout.places) space.take({ x: (wordsStart + wordsEnd) / 2, y, width: wordsEnd - wordsStart, height: height - 12 });
  for (const { box } of layout.bands) {
    const width = layout.width - box.right;
    space.take({ x: box.right + width / 2, y: (box.top + box.bottom) / 2, width, height: box.bottom - box.top - 6 });
  }
  return space;
}

/** The direction in which a node's words keep clear of its links. */
function outward(layout: StageLayout, node: NodeId): Point {
  const { x, y } = placeOf(layout, node);
  const { sectors, bands } = layout;
  const { centre } = bandOf(layout, node);
  if (Math.hypot(x - centre.x, y - centre.y) < 1) return bands.length > 1 ? { x: 1, y: 0 } : { x: 0, y: 1 };
  // An arc fills the stage, so its free side is the inside.
  if (sectors.length > 0) return { x: centre.x - x, y: centre.y - y };
  if (bands.length > 1) return { x: x < centre.x - 1 ? -1 : 1, y: 0 };
  return { x: x - centre.x + 1, y: y - centre.y };
}

/** Candidates around a node, the outward directions first, each at all of the distances `gaps`. */
export function* aroundNode(layout: StageLayout, node: NodeId, size: Size, gaps: readonly number[]): Generator<Area> {
  const { box } = bandOf(layout, node);
  for (const direction of directions(outward(layout, node))) {
    for (const gap of gaps) yield beside(box, placeOf(layout, node), extentOf(layout, node) + gap, direction, size);
  }
}

/** Pixels that messages need on each side of a link. */
const LINK_CLEARANCE = 8;

/** Whether an area is in the way of the messages in a node's band. All links lie within the polygon of its nodes. */
export function isOnLink(layout: StageLayout, node: NodeId, area: Area): boolean {
  const corners = layout.rows === undefined ? bandOf(layout, node).nodes.map((id) => placeOf(layout, id)) : [];
  if (corners.length < 2) return false;
  const polygon = corners.map(({ x, y }): [number, number] => [x, y]);
  return (
    polygonContains(polygon, [area.x, area.y]) ||
    corners.some((to, i) => crosses(area, { from: corners.at(i - 1) ?? to, to }, LINK_CLEARANCE))
  );
}
