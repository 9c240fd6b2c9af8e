/** The badge with a node's role, which lies across the lower edge of its shape. */
import type { NodeId } from '#raft';
import { textWidth } from '../../drawing/text-width.ts';
import { type Point, placeOf, type StageLayout } from '../layout.ts';
import type { Area } from '../space.ts';
import { hasFixedPlaces, type LabelSizes, labelSizes } from './label-sizes.ts';

export function badgeWidth(role: string, { font }: LabelSizes): number {
  return textWidth(role, font) + font - 2;
}

/** Returns the area of a node's badge, at its usual width unless a role is given. Undefined if the layout has no badges. */
export function badgeArea(layout: StageLayout, node: NodeId, role?: string): Area | undefined {
  const sizes = labelSizes(layout.detail);
  if (sizes.badge === undefined || !hasFixedPlaces(layout)) return undefined;
  const { x, y } = placeOf(layout, node);
  return { x, y: y + sizes.badge.y, width: role === undefined ? sizes.badge.width : badgeWidth(role, sizes), height: sizes.line };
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
