/** The room that a node's note and its client claim, before neighbours divide the lines that they share. */

import { greatest } from 'd3';
import type { NodeId } from '#raft';
import { type Box, bandOf, placeOf, type StageLayout } from '../layout.ts';
import { leadOver } from './badge.ts';
import { freeSpan } from './free-span.ts';
import { labelSizes } from './label-sizes.ts';
import { leftIn, type Slot, slotWidth, usualAreaIn } from './slot.ts';

export interface Claim extends Slot {
  /** The width that it gives up last. */
  readonly least: number;
}

interface NoteClaim extends Claim {
  /** The direction in which the note gets its second line: -1 is up. */
  readonly growth: number;
}

/** A strip's top, from the node's centre, and its height; the width that its label needs; and the areas to keep clear of. */
interface Strip {
  readonly top: number;
  readonly height: number;
  readonly least: number;
  readonly taken?: readonly Box[];
}

/** Pixels between two lines of labels. */
const LINE_GAP = 1;
/** Pixels from a node's centre down to the end of a note beside it. */
const NOTE_END = 5;
/** Pixels that a note leaves for the tail of its speech bubble, which a client does not need. */
const TAIL = 3;
/** Pixels by which the links or a badge may push a client away from its node. */
const MOST_PUSHED = 40;
/** A label is plainly nearest to its own node if every other one is this many pixels further away. */
export const PLAIN_LEAD = 8;

/** Returns the side of a node that faces away from its ring: -1 is left. It is 0 for a node in the middle. */
function outerSide(layout: StageLayout, node: NodeId): number {
  const offset = placeOf(layout, node).x - bandOf(layout, node).centre.x;
  return Math.abs(offset) < 2 ? 0 : Math.sign(offset);
}

function isUpper(layout: StageLayout, node: NodeId): boolean {
  const heights = bandOf(layout, node).nodes.map((id) => placeOf(layout, id).y);
  return placeOf(layout, node).y <= (Math.min(...heights) + Math.max(...heights)) / 2;
}

/** Claims a strip on one side of a node. Its label stands as near to the node as it can. */
function claimBeside(layout: StageLayout, node: NodeId, side: number, { top, height, least, taken }: Strip): Claim | undefined {
  const { x, y } = placeOf(layout, node);
  const span = freeSpan(layout, node, { top: y + top, bottom: y + top + height, x: x + side * layout.radius, side }, taken);
  return span && { ...span, least, x: side < 0 ? span.right - least / 2 : span.left + least / 2 };
}

/** Claims a strip above or below a node. Its label is centred on the node if it can be. */
function claimOver(layout: StageLayout, node: NodeId, { top, height, least, taken }: Strip): Claim | undefined {
  const { x, y } = placeOf(layout, node);
  const span = freeSpan(layout, node, { top: y + top, bottom: y + top + height, x, side: outerSide(layout, node) }, taken);
  return span && { ...span, x, least };
}

/** A label needs its width, and must be nearer to its own node than to any other, or it would seem to be about that one. */
function isUsable(layout: StageLayout, node: NodeId, claim: Claim | undefined): claim is Claim {
  if (claim === undefined || slotWidth(claim) < claim.least) return false;
  const own = placeOf(layout, node);
  const left = leftIn(claim, claim.least);
  const x = Math.max(left, Math.min(left + claim.least, own.x));
  const y = Math.max(claim.top, Math.min(claim.bottom, own.y));
  const distanceTo = (id: NodeId): number => Math.hypot(placeOf(layout, id).x - x, placeOf(layout, id).y - y);
  const isNear = distanceTo(node) <= labelSizes(layout.detail).beside + MOST_PUSHED;
  return isNear && bandOf(layout, node).nodes.every((id) => distanceTo(id) >= distanceTo(node));
}

/** Returns by how many pixels a label of the usual width is nearer to its own node than to any other node or badge. */
export function leadIn(layout: StageLayout, node: NodeId, slot: Slot, width: number): number {
  return leadOver(layout, node, usualAreaIn(slot, width));
}

/** Returns the first claim that is plainly nearest to its node, or else the usable one that comes closest to that. */
function plainest<Each extends Claim>(layout: StageLayout, node: NodeId, claims: readonly (Each | undefined)[]): Each | undefined {
  const usable = claims.filter((claim): claim is Each => isUsable(layout, node, claim));
  return greatest(usable, (claim) => Math.min(PLAIN_LEAD, leadIn(layout, node, claim, claim.least)));
}

/**
 * A note stands above an upper node and below a lower one. In a low band it takes the other of the two, or the node's side.
 * `sparesSide`: the client needs the side, so the note takes it only as a last resort.
 */
export function noteClaim(layout: StageLayout, node: NodeId, sparesSide: boolean): NoteClaim | undefined {
  const { line: height, above, below, noteWidth: least } = labelSizes(layout.detail);
  const over = (isUpper(layout, node) ? [-1, 1] : [1, -1]).map((growth) => {
    const claim = claimOver(layout, node, { top: growth < 0 ? -above - height : below, height, least });
    return claim && { ...claim, growth };
  });
  const side = claimBeside(layout, node, outerSide(layout, node) || -1, { top: NOTE_END - height, height, least });
  const beside = side && { ...side, growth: -1 };
  return plainest(layout, node, sparesSide ? over : [...over, beside]) ?? beside;
}

/** Returns the part of a claim that other labels must leave free. A note above or below its node may be pushed a little outwards. */
export function keptPart(layout: StageLayout, node: NodeId, claim: Claim): Box {
  const shift = claim.x === placeOf(layout, node).x ? (outerSide(layout, node) * claim.least) / 3 : 0;
  const left = leftIn({ ...claim, x: claim.x + shift }, claim.least);
  return { ...claim, left, right: Math.min(claim.right, left + claim.least) };
}

/** A client stands on the outer side of its node, with its figure if that has room. At the edge of a narrow stage, it stands under or above it. */
export function clientClaim(layout: StageLayout, node: NodeId, taken: readonly Box[]): Claim | undefined {
  const { badge, line, above, below, clientWidth: least, figure, clientLine } = labelSizes(layout.detail);
  const side = outerSide(layout, node) || 1;
  const badgeTop = badge === undefined ? clientLine : badge.y - line / 2;
  // The links of an upper node leave downwards, so its client stands higher.
  const usualEnd = isUpper(layout, node) ? Math.round(0.75 * clientLine) : badgeTop;
  const ends = [usualEnd, NOTE_END + LINE_GAP + 2 * clientLine, 0, 2 * clientLine - above - line, below + line];
  const claimsOf = (height: number): readonly (Claim | undefined)[] => [
    ...ends.map((end) => claimBeside(layout, node, side, { top: end - height, height, least, taken })),
    claimOver(layout, node, { top: below - TAIL, height, least, taken }),
  ];
  const heights = [figure + 2 * clientLine, 2 * clientLine];
  const overhead = heights.map((height) => claimOver(layout, node, { top: -above - height, height, least, taken }));
  return plainest(layout, node, [...heights.flatMap(claimsOf), ...overhead]);
}

/** Claims the strip next to a slot, above it if `growth` is -1. */
export function nextClaim(
  layout: StageLayout,
  node: NodeId,
  slot: Claim,
  growth: number,
  height: number,
  taken: readonly Box[],
): Claim | undefined {
  const top = growth < 0 ? slot.top - LINE_GAP - height : slot.bottom + LINE_GAP;
  const x = leftIn(slot, slot.least) + slot.least / 2;
  const span = freeSpan(layout, node, { top, bottom: top + height, x, side: Math.sign(x - placeOf(layout, node).x) }, taken);
  const touchesSlot = span !== undefined && span.left < x && span.right > x;
  return touchesSlot ? { ...span, x: slot.x, least: slot.least } : undefined;
}
