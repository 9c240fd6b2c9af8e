/** Places messages so that no label covers another, and no labelled arrow passes through a node or a label. */

import { sum } from 'd3';
import { fractions, near } from './candidates.ts';
import type { Box, Point } from './layout.ts';
import type { MessageName } from './message-names.ts';
import type { Area, Segment, Size, Space } from './space.ts';
import { crosses, GAP, overlaps } from './space.ts';

/** The labels of a message, largest first. `addressed` names the sender and the receiver, and needs no arrow. */
export const CARD_LOOKS = ['label', 'short', 'brief', 'addressed'] as const;
export type CardLook = (typeof CARD_LOOKS)[number];
export type MessageLook = CardLook | 'sign';

/** A message in flight. Positions are fractions of its line. */
export interface Traveller {
  readonly key: string;
  /** The same for all that travel in one direction of one link. */
  readonly lane: string;
  readonly line: Segment;
  /** The band that it stays in. Absent if it leaves its band. */
  readonly box?: Box | undefined;
  /** Messages of a higher priority are placed first. */
  readonly priority: number;
  /** How much of its trip is done (0..1). */
  readonly progress: number;
  /** Where it would be if it were alone, the farthest place for resting, and the range in which it may slide. */
  readonly wanted: number;
  readonly end: number;
  readonly least: number;
  readonly most: number;
  /** The size of its token, which is drawn when its look is `sign`. */
  readonly token: Size;
  /** Set if a name should stand beside its token. */
  readonly name?: MessageName | undefined;
  readonly namePlaces?: ((token: Area, name: Size) => readonly Area[]) | undefined;
  /** The arrow of the step's cause, which its token keeps clear of if it can. */
  readonly avoids?: readonly Segment[] | undefined;
  /** Playback only holds for a moment, so it must stay by its lane. */
  readonly willTravelOn?: boolean;
  /** Empty if it is only a token. */
  readonly cards: Partial<Record<CardLook, Size>>;
  /** Returns the fixed places of a look, best first. Undefined for one that slides along the line. */
  readonly slots?: ((look: MessageLook, size: Size) => Iterable<Point> | undefined) | undefined;
  /** Returns the straight arrow from the sender to a label. Absent in rows, whose arrows have a column of their own. */
  readonly trailTo?: ((label: Point) => Segment) | undefined;
  /** It ends at a wall, and its label has a cross on the left. */
  readonly endsAtWall?: boolean | undefined;
  /** The number of messages that share its label. Absent: it stands only for itself. */
  readonly standsFor?: number | undefined;
  /** Set if it waits for the user. Of the waiting messages in a lane, the one with the lowest value is nearest to the receiver. */
  readonly waitingOrder?: number | undefined;
}

export interface Spot {
  readonly part: number;
  /** Pixels to the right of the line. */
  readonly aside: number;
  readonly look: MessageLook;
  /** It stands in a slot, and does not travel. */
  readonly isFixed?: boolean;
}

export interface PlacedMessage {
  readonly traveller: Traveller;
  readonly spot: Spot;
}

export const isLabelled = ({ cards }: Traveller): boolean => Object.keys(cards).length > 0;

export const isWaitingTraveller = ({ waitingOrder }: Traveller): boolean => waitingOrder !== undefined;

function lengthOf({ from, to }: Segment): number {
  return Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
}

export function spotPoint(line: Segment, { part, aside }: Pick<Spot, 'part' | 'aside'>): Point {
  const { from, to } = line;
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const scale = aside / lengthOf(line);
  return { x: from.x + dx * part - dy * scale, y: from.y + dy * part + dx * scale };
}

function spotAt(line: Segment, { x, y }: Point): Pick<Spot, 'part' | 'aside'> {
  const { from, to } = line;
  const length = lengthOf(line);
  const [ux, uy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  return { part: ((x - from.x) * ux + (y - from.y) * uy) / length, aside: (y - from.y) * ux - (x - from.x) * uy };
}

export function lookSize({ cards, token }: Pick<Traveller, 'cards' | 'token'>, look: MessageLook): Size {
  return look === 'sign' ? token : (cards[look] ?? token);
}

export function spotArea(traveller: Traveller, spot: Spot): Area {
  const { width, height } = lookSize(traveller, spot.look);
  const { x, y } = spotPoint(traveller.line, spot);
  return { x, y, width, height };
}

/** Pixels: the length of the arrowhead in front of a label. */
const ARROWHEAD = 10;

/** The centre of a label's arrowhead, relative to the label's centre, for the direction (dx, dy). */
export function arrowheadOffset({ width, height }: Size, dx: number, dy: number): Point {
  const scale = Math.min((width + ARROWHEAD) / Math.max(1e-6, Math.abs(dx)), (height + ARROWHEAD) / Math.max(1e-6, Math.abs(dy))) / 2;
  return { x: dx * scale, y: dy * scale };
}

/** Returns the area of a token's arrowhead, or of the cross before a label on a wall. A label in the slot of a row has neither. */
function tipArea({ line, endsAtWall }: Traveller, spot: Spot, label: Area): Area | undefined {
  if (spot.look === 'sign') return tokenTip(line, label);
  return endsAtWall ? { x: label.x - label.width / 2 - ARROWHEAD, y: label.y, width: ARROWHEAD, height: ARROWHEAD } : undefined;
}

/** A token's arrowhead is smaller, and always points along its lane. */
function tokenTip({ from, to }: Segment, token: Area): Area {
  const { x, y } = arrowheadOffset({ width: token.width - 4, height: token.height - 4 }, to.x - from.x, to.y - from.y);
  return { x: token.x + x, y: token.y + y, width: 4, height: 4 };
}

/** Returns the areas of a message and of its arrowhead. */
export function coveredAreas({ traveller, spot }: PlacedMessage): readonly Area[] {
  const area = spotArea(traveller, spot);
  return [area, tipArea(traveller, spot, area)].filter((each) => each !== undefined);
}

/** The fraction of a line that an area on it covers. */
export function spanOn({ from, to }: Segment, { width, height }: Size): number {
  return Math.min((width + 3) / Math.max(1, Math.abs(to.x - from.x)), (height + 3) / Math.max(1, Math.abs(to.y - from.y)));
}

/** The sideways offsets that are tried, in pixels. A message stays close enough to be read as part of its link. */
const ASIDE = [0, 7, -7, 14, -14, 21, -21, 28, -28, 35, -35, 42, -42, 49, -49, 56, -56, 63, -63] as const;
/** In rows, no arrow follows a sign aside, so it tries only this many offsets. */
const OFFSETS_IN_ROWS = 7;
/** Pixels between a token and the middle of the cause's arrow. */
const CAUSE_CLEARANCE = 3;
/** In rows, more tokens than this would bury the cause. Those that the step is not about are then counted instead. */
const CROWD = 10;
/** The least fraction of a lane by which a message is ahead of the next. */
const LEAD = 0.01;

/** Holds the messages that have a spot. Invariant: none lies on another, and no label on an arrow of another lane. */
class Placement {
  readonly spots = new Map<string, Spot>();
  readonly #space: Space;
  readonly #areas: { readonly lane: string; readonly area: Area; readonly isLabel: boolean }[] = [];
  readonly #trails: { readonly lane: string; readonly trail: Segment }[] = [];

  constructor(space: Space, kept: readonly PlacedMessage[]) {
    this.#space = space;
    for (const { traveller, spot } of kept) this.#take(traveller, spot);
  }

  /** Gives the message the first spot with this look that is free. */
  place(traveller: Traveller, look: MessageLook): void {
    if (this.spots.has(traveller.key) || (look !== 'sign' && traveller.cards[look] === undefined)) return;
    for (const spot of spotsOf(traveller, look)) {
      if (!this.#fits(traveller, spot)) continue;
      this.#take(traveller, spot);
      return;
    }
  }

  #fits(traveller: Traveller, spot: Spot): boolean {
    const isFree = (each: Area): boolean => this.#space.isFree(each) && !this.#areas.some(({ area }) => overlaps(area, each));
    const whole = spotArea(traveller, spot);
    // A label fills the gap of a wall, so it may touch the labels in the bands.
    const area = traveller.endsAtWall ? { ...whole, height: whole.height - 2 * GAP } : whole;
    const { top = area.y - area.height, bottom = area.y + area.height } = traveller.box ?? {};
    if (area.y - area.height / 2 < top || area.y + area.height / 2 > bottom || !isFree(area)) return false;
    const tip = tipArea(traveller, spot, area);
    if (tip !== undefined && !isFree(tip)) return false;
    if (spot.look === 'sign') return !traveller.avoids?.some((line) => crosses(area, line, CAUSE_CLEARANCE));
    if (this.#trails.some(({ lane, trail }) => lane !== traveller.lane && crosses(area, trail))) return false;
    const trail = trailOf(traveller, spot);
    if (trail === undefined) return true;
    return (
      this.#space.isClear(trail) &&
      !this.#areas.some((other) => other.isLabel && other.lane !== traveller.lane && crosses(other.area, trail))
    );
  }

  #take(traveller: Traveller, spot: Spot): void {
    const { key, lane } = traveller;
    const isLabel = spot.look !== 'sign';
    const trail = trailOf(traveller, spot);
    this.spots.set(key, spot);
    for (const area of coveredAreas({ traveller, spot })) this.#areas.push({ lane, area, isLabel });
    if (trail !== undefined) this.#trails.push({ lane, trail });
  }
}

/** Returns the arrow of a labelled message. */
function trailOf({ line, trailTo }: Traveller, spot: Spot): Segment | undefined {
  return spot.look === 'sign' || spot.look === 'addressed' ? undefined : trailTo?.(spotPoint(line, spot));
}

function* spotsOf(traveller: Traveller, look: MessageLook): Generator<Spot> {
  const { line, wanted, least, most } = traveller;
  const slots = traveller.slots?.(look, lookSize(traveller, look));
  if (slots !== undefined) {
    for (const point of slots) yield { ...spotAt(line, point), look, isFixed: true };
    return;
  }
  for (const aside of ASIDE.slice(0, traveller.trailTo ? undefined : OFFSETS_IN_ROWS)) {
    for (const part of fractions(wanted, lengthOf(line), least, most)) yield { part, aside, look };
  }
}

/** Lets the waiting messages of a lane exchange their places, so that they stand in the order in which they were sent. */
function withOldestFirst(lane: readonly Traveller[]): readonly Traveller[] {
  const waiting = lane.filter(isWaitingTraveller).sort((a, b) => (a.waitingOrder ?? 0) - (b.waitingOrder ?? 0));
  return lane.map((place) => (isWaitingTraveller(place) ? { ...(waiting.shift() ?? place), wanted: place.wanted } : place));
}

/** Returns the fraction of its lane that a message takes. A token also needs room for its arrowhead. */
function spanInQueue({ line, cards, token }: Traveller): number {
  return spanOn(line, cards.label ?? cards.short ?? { width: token.width + ARROWHEAD / 2, height: token.height + ARROWHEAD / 2 });
}

/** Orders each lane from its head to its tail. Each message leaves room behind itself for those that follow. */
function lanesOf(travellers: readonly Traveller[]): readonly (readonly Traveller[])[] {
  const lanes = new Map<string, Traveller[]>();
  for (const traveller of travellers) lanes.set(traveller.lane, [...(lanes.get(traveller.lane) ?? []), traveller]);
  return [...lanes.values()].map((lane) => {
    const ordered = withOldestFirst(lane.sort((a, b) => b.progress - a.progress));
    const spans = ordered.map(spanInQueue);
    return ordered.map((each, i) => {
      // Waiting tokens spread over their lane, because all lanes of a node crowd together at its rim.
      if (isWaitingTraveller(each) && !isLabelled(each))
        return { ...each, wanted: Math.max(each.wanted, (ordered.length - i) / (ordered.length + 1)) };
      const behind = sum(spans.slice(i + 1));
      return behind === 0 ? each : { ...each, wanted: Math.max(each.wanted, Math.min(behind + (spans[i] ?? 0), each.end)) };
    });
  });
}

/** Returns the message's largest label with an arrow from this position in `CARD_LOOKS` on, or else its smallest. */
function lookFrom({ cards }: Traveller, level: number): CardLook | undefined {
  const looks = CARD_LOOKS.filter((look) => look !== 'addressed' && cards[look] !== undefined);
  return looks.find((look) => CARD_LOOKS.indexOf(look) >= level) ?? looks.at(-1);
}

/** Pixels from its place on a full lane within which a token looks for room. */
const OFF_LANE_REACH = 112;

/** On a ring, a token whose lane is full may stand anywhere nearby, because its trail follows it. */
function offLane(traveller: Traveller): Traveller {
  const { box, trailTo, line, wanted, token } = traveller;
  if (box === undefined || trailTo === undefined || traveller.willTravelOn) return traveller;
  return { ...traveller, avoids: undefined, slots: () => near(box, spotPoint(line, { part: wanted, aside: 0 }), OFF_LANE_REACH, token) };
}

/** Returns the messages that end at a wall, changed so that they fill it from the left. */
function packedAtWalls(travellers: readonly Traveller[]): readonly Traveller[] {
  const blocked = travellers.filter(({ endsAtWall }) => endsAtWall).sort((a, b) => a.line.from.x - b.line.from.x);
  return blocked.map((each) => ({ ...each, slots: (look, size) => [...(each.slots?.(look, size) ?? [])].sort((a, b) => a.x - b.x) }));
}

/**
 * Places labels first, then signs, around the `kept` messages. Messages in one lane keep their order where there is room.
 * A message that ends at a wall, or waits in rows, never becomes a sign. A message without room gets no spot.
 */
export function placeMessages(
  space: Space,
  travellers: readonly Traveller[],
  kept: readonly PlacedMessage[] = [],
): ReadonlyMap<string, Spot> {
  // During playback, most animation frames have no new message.
  if (travellers.length === 0) return new Map(kept.map(({ traveller, spot }) => [traveller.key, spot]));
  const queue = lanesOf(travellers)
    .flatMap((lane) => lane.map((traveller, position) => ({ traveller, lane, position })))
    .sort((a, b) => b.traveller.priority - a.traveller.priority || a.position - b.position);
  const inOrder = (placement: Placement, lookOf: (traveller: Traveller) => MessageLook | undefined): Placement => {
    for (const { traveller, lane, position } of queue) {
      const look = lookOf(traveller);
      // A gap in a queue would suggest that a message is missing, so the later ones are counted too.
      const followsGap = lane.slice(0, position).some((other) => isWaitingTraveller(other) && !placement.spots.has(other.key));
      if (look === undefined || (isWaitingTraveller(traveller) && look === 'sign' && followsGap)) continue;
      const parts = (others: readonly Traveller[]): readonly number[] =>
        others.map(({ key }) => placement.spots.get(key)).flatMap((spot) => (spot === undefined || spot.isFixed ? [] : spot.part));
      const least = Math.max(traveller.least, ...parts(lane.slice(position + 1)).map((part) => part + LEAD));
      const most = Math.min(traveller.most, ...parts(lane.slice(0, position)).map((part) => part - LEAD));
      placement.place({ ...traveller, least, most }, look);
    }
    return placement;
  };
  // Equal messages look alike: all labels are shortened together, if more of them fit then.
  const wanted = kept.length + travellers.filter((each) => lookFrom(each, 0) !== undefined).length;
  let placement = inOrder(new Placement(space, kept), (each) => lookFrom(each, 0));
  for (const level of [1, 2]) {
    if (placement.spots.size === wanted) break;
    const shorter = inOrder(new Placement(space, kept), (each) => lookFrom(each, level));
    if (shorter.spots.size > placement.spots.size) placement = shorter;
  }
  const mayBeSign = (each: Traveller): boolean => !each.endsAtWall && !(isWaitingTraveller(each) && isLabelled(each));
  // A waiting message is counted if it has no place in its lane's order.
  const signs = travellers.filter((each) => mayBeSign(each) && !isWaitingTraveller(each));
  const mayCoverCause = ({ trailTo, name }: Traveller): boolean => trailTo !== undefined || name !== undefined || signs.length <= CROWD;
  const withRest = (labels: Placement): Placement => {
    for (const look of ['short', 'brief', 'addressed'] as const) for (const { traveller } of queue) labels.place(traveller, look);
    inOrder(labels, (each) => (mayBeSign(each) ? 'sign' : undefined));
    for (const traveller of signs.filter(mayCoverCause)) labels.place({ ...traveller, avoids: undefined }, 'sign');
    for (const traveller of signs) labels.place(offLane(traveller), 'sign');
    return labels;
  };
  withRest(placement);
  // A full wall is packed, and an own message without room gets at least a sign. The other labels get another try around them.
  const unplacedIn = ({ spots }: Placement): readonly Traveller[] =>
    travellers.filter((each) => !spots.has(each.key) && !isWaitingTraveller(each) && isLabelled(each));
  for (const look of ['short', 'addressed'] as const) {
    const unplaced = unplacedIn(placement);
    if (unplaced.length === 0 || (look === 'addressed' && !travellers.some(({ endsAtWall }) => endsAtWall))) break;
    const retry = new Placement(space, kept);
    const atWalls = look === 'addressed' || unplaced.some(({ endsAtWall }) => endsAtWall) ? packedAtWalls(travellers) : [];
    for (const traveller of atWalls) retry.place(traveller, traveller.cards[look] ? look : 'addressed');
    for (const traveller of unplaced.filter(mayBeSign)) retry.place(traveller, 'sign');
    withRest(inOrder(retry, (each) => lookFrom(each, 2)));
    if (unplacedIn(retry).length < unplaced.length) placement = retry;
  }
  return placement.spots;
}
