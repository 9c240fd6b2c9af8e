/** The badge with a node's role. On a ring, it lies across the lower edge of the node's shape. */
import { min } from 'd3';
import type { NodeId } from '#raft';
import { textWidth } from '../../drawing/text-width.ts';
import { bandOf, detailOf, type Point, placeOf, radiusOf, type StageLayout } from '../layout.ts';
import { type Area, crosses, distanceTo, overlaps } from '../space.ts';
import { boxOf } from './free-span.ts';
import { hasFixedPlaces, type LabelSizes, labelSizes } from './label-sizes.ts';
import { type Slot, slotAt, slotWidth, usualAreaIn } from './slot.ts';

export interface PlacedBadge extends Area {
  readonly text: string;
}

/** Fills a slot with the first wording that fits. In a narrow slot, the badge gives up its padding. */
export function placeBadge(slot: Slot, wordings: readonly string[], { font }: LabelSizes): PlacedBadge | undefined {
  const text = wordings.find((wording) => textWidth(wording, font) <= slotWidth(slot));
  if (text === undefined) return undefined;
  const width = Math.min(textWidth(text, font) + font - 2, slotWidth(slot));
  return { text, ...usualAreaIn(slot, width) };
}

/** Whether a node is drawn with words. An inset has none, and a large cluster has them only for the nodes in focus. */
export function hasWords(layout: StageLayout, node: NodeId): boolean {
  if (layout.rows !== undefined || hasFixedPlaces(layout)) return true;
  const isProminent = layout.sectors.length === 0 || layout.large.has(node);
  return isProminent && !layout.isInset && labelSizes(detailOf(layout, node)).badge !== undefined;
}

function usualArea(layout: StageLayout, node: NodeId): Area | undefined {
  const { badge, line } = labelSizes(detailOf(layout, node));
  const { x, y } = placeOf(layout, node);
  return badge && hasWords(layout, node) ? { x, y: y + badge.y, width: badge.width, height: line } : undefined;
}

function badgeAreas(layout: StageLayout): readonly (Area | undefined)[] {
  if (layout.rows !== undefined) return [];
  const areas = layout.places.map((_, position) => usualArea(layout, position + 1));
  if (hasFixedPlaces(layout)) return areas;
  const isClear = (area: Area | undefined, own: number): boolean => {
    if (area === undefined || boxOf(area).bottom > layout.bounds.bottom || layout.walls.some((wall) => crosses(area, wall))) return false;
    const meetsNode = layout.places.some((place, other) => other !== own && distanceTo(area, place) < radiusOf(layout, other + 1) + 2);
    return !meetsNode && !areas.some((other) => other !== undefined && other !== area && overlaps(area, other));
  };
  // The nodes of one ring look alike, so all of them have badges or none has.
  if (layout.sectors.length === 0) return areas.every(isClear) ? areas : [];
  return areas.map((area, position) => (isClear(area, position) ? area : undefined));
}

const KNOWN = new WeakMap<StageLayout, readonly (Area | undefined)[]>();

/** Returns the area of a badge of the usual width on a node's shape. Undefined in rows, and where there is no room for it. */
export function badgeArea(layout: StageLayout, node: NodeId): Area | undefined {
  if (!KNOWN.has(layout)) KNOWN.set(layout, badgeAreas(layout));
  return KNOWN.get(layout)?.[node - 1];
}

/** A long role makes the badge wider, as far as the edges of the picture. */
export function badgeSlot(layout: StageLayout, node: NodeId): Slot | undefined {
  const area = badgeArea(layout, node);
  return area && { ...slotAt(area, area.x), left: layout.bounds.left, right: layout.bounds.right };
}

/** Returns the distance from a label to a node's shape or its badge, whichever is nearer. */
function gapTo(layout: StageLayout, node: NodeId, label: Area): number {
  const toShape = distanceTo(label, placeOf(layout, node)) - radiusOf(layout, node);
  const badge = badgeArea(layout, node);
  if (badge === undefined) return toShape;
  return Math.min(toShape, distanceTo({ ...label, width: label.width + badge.width, height: label.height + badge.height }, badge));
}

/** Returns by how many pixels a label is nearer to its own node than to any other on its side of a partition. */
export function leadOver(layout: StageLayout, node: NodeId, label: Area): number {
  const neighbours = layout.bands.length > 0 ? bandOf(layout, node).nodes : layout.places.map((_, position) => position + 1);
  const toOthers = min(neighbours, (other) => (other === node ? undefined : gapTo(layout, other, label)));
  return (toOthers ?? Number.POSITIVE_INFINITY) - gapTo(layout, node, label);
}

/** Returns how far a ray from `start`, along the unit vector `direction`, travels until it has passed a node's badge. It is 0 if it misses. */
export function distancePastBadge(layout: StageLayout, node: NodeId, start: Point, direction: Point): number {
  const badge = badgeArea(layout, node);
  if (badge === undefined || direction.y <= 0) return 0;
  const reaching = (axis: 'x' | 'y', offset: number): number => (badge[axis] + offset - start[axis]) / direction[axis];
  const leavesSide =
    direction.x === 0 ? Number.POSITIVE_INFINITY : reaching('x', (Math.sign(direction.x) * (badge.width - badge.height / 2)) / 2);
  const leaves = Math.min(leavesSide, reaching('y', badge.height / 2));
  return leaves > reaching('y', -badge.height / 2) ? leaves + 1 : 0;
}
