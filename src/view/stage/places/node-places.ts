/**
 * The fixed places of each node's note and client on a ring. They depend on the layout alone, so a label cannot jump
 * from one step to the next. No two places overlap, and none lies on a node, a badge or a link.
 */
import { type Box, placeOf, type StageLayout } from '../layout.ts';
import type { Area } from '../space.ts';
import { type Claim, clientClaim, keptPart, leadIn, nextClaim, noteClaim, PLAIN_LEAD } from './claims.ts';
import { APART, sharesHeight } from './free-span.ts';
import { labelSizes } from './label-sizes.ts';
import { type Slot, slotWidth, usualAreaIn } from './slot.ts';

interface NodePlaces {
  /** The lines of the note, nearest to the node first. There are at most two, and none if the band has no room. */
  readonly note: readonly Slot[];
  /** The two lines of a request, with the client's figure above them unless a note stands there. */
  readonly client: Slot | undefined;
  /** The two lines of a second request, under the first. */
  readonly secondRequest: Slot | undefined;
}

/** The width that other labels leave to a note, as a multiple of its least width. */
const NOTE_RESERVE = 1.25;

/** Divides each line among the claims that overlap on it: halfway between them, unless that leaves one of them too little. */
function shareLines(claims: readonly (Claim | undefined)[]): readonly (Claim | undefined)[] {
  return claims.map((claim) => {
    if (claim === undefined) return undefined;
    let { left, right } = claim;
    for (const other of claims) {
      if (other === undefined || other === claim || !sharesHeight(claim, other)) continue;
      const isFirst = claim.x < other.x || (claim.x === other.x && claims.indexOf(claim) < claims.indexOf(other));
      const [first, second] = isFirst ? [claim, other] : [other, claim];
      if (first.right + APART <= second.left || second.right + APART <= first.left) continue;
      const border = borderBetween(first, second);
      if (isFirst) right = Math.min(right, border - APART / 2);
      else left = Math.max(left, border + APART / 2);
    }
    return right > left ? { ...claim, left, right } : undefined;
  });
}

function borderBetween(first: Claim, second: Claim): number {
  const earliest = first.left + first.least + APART / 2;
  const latest = second.right - second.least - APART / 2;
  const border = earliest > latest ? (earliest + latest) / 2 : Math.max(earliest, Math.min(latest, (first.x + second.x) / 2));
  // Room that the other cannot use stays with its owner.
  return Math.min(first.right + APART / 2, Math.max(second.left - APART / 2, border));
}

/** The notes choose first, and then the clients. Second lines get what those leave. */
function computePlaces(layout: StageLayout, sparesSides: boolean): readonly NodePlaces[] {
  const { line, clientLine } = labelSizes(layout.detail);
  const nodes = layout.places.map((_, position) => position + 1);
  const notes = nodes.map((node) => noteClaim(layout, node, sparesSides));
  const kept: Box[] = shareLines(notes).flatMap((claim, position) => (claim === undefined ? [] : keptPart(layout, position + 1, claim)));
  const clients: (Claim | undefined)[] = [];
  // A lower node has fewer places to choose from.
  for (const node of nodes.toSorted((a, b) => placeOf(layout, b).y - placeOf(layout, a).y)) {
    const client = clientClaim(layout, node, kept);
    clients[node - 1] = client;
    if (client !== undefined) kept.push(keptPart(layout, node, client));
  }
  const first = shareLines(nodes.flatMap((node) => [notes[node - 1], clients[node - 1]]));
  const taken = first.filter((slot) => slot !== undefined);
  const second = shareLines(
    nodes.flatMap((node, position) => {
      const [note, client] = first.slice(2 * position);
      return [
        note && nextClaim(layout, node, note, notes[position]?.growth ?? -1, line, taken),
        client && nextClaim(layout, node, client, 1, 2 * clientLine, taken),
      ];
    }),
  ).map((claim) => (claim !== undefined && slotWidth(claim) >= claim.least ? claim : undefined));
  return nodes.map((_, position) => {
    const [note, client] = first.slice(2 * position);
    const [secondLine, secondRequest] = second.slice(2 * position);
    return { note: [note, secondLine].filter((slot) => slot !== undefined), client, secondRequest };
  });
}

const KNOWN = new WeakMap<StageLayout, readonly NodePlaces[]>();

/** Returns the places by node, in the picture's coordinates. */
export function nodePlaces(layout: StageLayout): readonly NodePlaces[] {
  const known = KNOWN.get(layout);
  if (known !== undefined) return known;
  const plainest = computePlaces(layout, false);
  const places = areRoomy(layout, plainest) ? plainest : computePlaces(layout, true);
  KNOWN.set(layout, places);
  return places;
}

/** Whether every node has room for the usual words of its note and of its client. */
export function hasRoomForLabels(layout: StageLayout): boolean {
  return areRoomy(layout, nodePlaces(layout));
}

function areRoomy(layout: StageLayout, places: readonly NodePlaces[]): boolean {
  const { noteWidth, clientWidth, badge } = labelSizes(layout.detail);
  const hasRoom = ({ note, client }: NodePlaces): boolean => slotWidth(note[0]) >= noteWidth - 1 && slotWidth(client) >= clientWidth - 1;
  return badge !== undefined && places.every(hasRoom);
}

/** Whether every note and every client has room, and is plainly nearest to its own node. */
export function hasPlainLabels(layout: StageLayout): boolean {
  const { noteWidth, clientWidth } = labelSizes(layout.detail);
  const isPlain = (node: number, slot: Slot | undefined, width: number): boolean =>
    slot !== undefined && leadIn(layout, node, slot, width) >= PLAIN_LEAD;
  return (
    hasRoomForLabels(layout) &&
    nodePlaces(layout).every(({ note, client }, i) => isPlain(i + 1, note[0], noteWidth) && isPlain(i + 1, client, clientWidth))
  );
}

/** Returns the areas that notes and clients of the usual widths take, which other labels leave free. */
export function usualLabelAreas(layout: StageLayout): readonly Area[] {
  const { noteWidth, clientWidth } = labelSizes(layout.detail);
  const areaIn = (slot: Slot | undefined, width: number): readonly Area[] => (slot === undefined ? [] : [usualAreaIn(slot, width)]);
  return nodePlaces(layout).flatMap(({ note, client }) => [...areaIn(note[0], NOTE_RESERVE * noteWidth), ...areaIn(client, clientWidth)]);
}
