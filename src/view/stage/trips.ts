/** A message on the stage: its way, its labels, and its position at a given time. */

import type { Flight, Frame, MessageId, VirtualTime } from '#sim';
import { messageShape } from '../frame/looks.ts';
import type { FlightPose } from './flight.ts';
import { flightPose } from './flight.ts';
import { bandOf, type StageLayout } from './layout.ts';
import type { MessageCards, MessageContent } from './message-content.ts';
import type { MessageName } from './message-names.ts';
import type { Traveller } from './message-spots.ts';
import { spanOn } from './message-spots.ts';
import type { Pipeline } from './pipeline.ts';
import { type Route, ringRoute, rowRoute, wallRoute } from './routes.ts';
import { TRUNK, widestWaitingLabel } from './row-labels.ts';
import type { Segment } from './space.ts';
import { TOKEN, type Token, tokenOf, tokenSide } from './token.ts';
import type { WallLabel } from './wall-labels.ts';
import { wallBetween } from './walls.ts';

export interface Trip extends Route, Pick<Traveller, 'key' | 'lane' | 'box' | 'priority' | 'waitingOrder' | 'name' | 'standsFor'> {
  readonly token: Token;
  readonly cards: MessageCards;
  /** Set if the label of another message stands for this one. */
  readonly drawnBy: MessageId | undefined;
  readonly isSelected: boolean;
  /** The step is not about it. */
  readonly isFaint: boolean;
  /** How far it gets (0..1). */
  readonly reaches: number;
  /** `still`: the user prefers reduced motion. */
  readonly poseAt: (now: VirtualTime, still: boolean) => FlightPose;
}

interface TripOptions {
  readonly content: MessageContent;
  /** It is one of the step's own messages. */
  readonly isOwn: boolean;
  readonly isSelected?: boolean;
  /** It has just been delivered. */
  readonly hasArrived?: boolean;
  readonly hidesVerdict?: boolean;
  readonly pipeline?: Pipeline | undefined;
  readonly wallLabel?: WallLabel | undefined;
}

const ARRIVED: FlightPose = { part: 1, opacity: 1, crossed: false };

/** The message waits until the user delivers, releases or drops it, or resumes its receiver. */
export function isWaiting({ status }: Flight): boolean {
  return status === 'held' || status === 'waiting';
}

function keyOf({ id }: Flight): string {
  return `message ${id}`;
}

/**
 * On a ring, every message is a token. In rows, all arrows share two lines, so a waiting message has a card that names its link, and a
 * selected one a card with its name.
 */
function cardsOf({ rows }: StageLayout, content: MessageContent, waits: boolean, isSelected: boolean): MessageCards {
  const { label, short, brief, addressed, stacked } = content;
  if (rows === undefined) return {};
  if (waits) return { addressed: addressed.width <= widestWaitingLabel(rows) ? addressed : stacked() };
  return isSelected ? { label, ...(short && { short }), brief } : {};
}

function nameOf(layout: StageLayout, { message }: Flight, { names, lastEntry, carries }: MessageContent): MessageName {
  const fontSize = tokenSide(layout) === TOKEN.large ? 14 : 12;
  const shownByToken = tokenSide(layout) > TOKEN.small ? lastEntry?.label : undefined;
  const wordings = names.filter((name) => name !== shownByToken);
  // The replies to one node share a name, as the requests of one node do.
  const node = messageShape(message.type) === 'reply' ? message.to : message.from;
  return { key: `${node} ${message.term} ${names[0]}`, wordings, fontSize, term: message.term, isRoutine: carries === 'heartbeat' };
}

/** Waiting messages are placed first, in an order that no selection changes. */
const WAITING_PRIORITY = 5;

function priorityOf({ message, status }: Flight, { carries }: MessageContent, isSelected: boolean, isFaint: boolean): number {
  if (isSelected) return 4;
  if (message.type === 'MsgSnap') return 3;
  return 2 * Number(!isFaint) - Number(status === 'lost' || carries === 'heartbeat');
}

export function flightTrip(ring: StageLayout, flight: Flight, options: TripOptions): Trip {
  const { content, isOwn, isSelected = false, hasArrived = false, pipeline, wallLabel } = options;
  // A member that has never started counts as being in the centre, which a single node occupies.
  const layout = ring.places.length === 1 ? { ...ring, centre: { x: 0, y: ring.centre.y } } : ring;
  const { from, to, type } = flight.message;
  const isLost = flight.status === 'lost';
  const waits = !hasArrived && isWaiting(flight);
  const isFaint = !isOwn && !isSelected && !waits;
  const wall = isLost ? wallBetween(layout, from, to) : undefined;
  const connection = pipeline && { from: pipeline.points[1], to: pipeline.points[2] };
  const open = (): Route =>
    layout.rows ? rowRoute(layout, from, to, messageShape(type) === 'reply') : ringRoute(layout, from, to, connection);
  const route = wall === undefined ? open() : wallRoute(layout, from, to, wall);
  const plain = cardsOf(layout, content, waits, isSelected);
  const token = tokenOf(flight.message, content, tokenSide(layout), options.hidesVerdict);
  const band = bandOf(layout, from);
  const stopsEarly = isLost && flight.waypoint === undefined && wall === undefined;
  return {
    ...route,
    key: keyOf(flight),
    token,
    name: isFaint || hasArrived || layout.isInset ? undefined : nameOf(layout, flight, content),
    box: band.nodes.includes(to) ? band.box : undefined,
    lane: `${from}-${to}${pipeline ? ' pipeline' : ''}`,
    waitingOrder: waits ? flight.id : undefined,
    cards: wallLabel?.cards ?? plain,
    standsFor: wallLabel?.count,
    drawnBy: wallLabel?.owner === flight.id ? undefined : wallLabel?.owner,
    isSelected,
    isFaint,
    priority: waits ? WAITING_PRIORITY : priorityOf(flight, content, isSelected, isFaint),
    reaches: stopsEarly ? flightPose(flight, flight.due, { still: true }).part : 1,
    poseAt: (now, still) => {
      const pose = hasArrived ? ARRIVED : flightPose(flight, now, { still });
      return wall === undefined ? pose : { ...pose, crossed: true };
    },
  };
}

/** The messages that leave the picture on a move to `frame`: those in flight at `before`, and the one that the frame delivers. */
export function departedFlights({ event, flights, number }: Frame, before: Frame | undefined): readonly Flight[] {
  const delivered = event.type === 'deliver' && (before === undefined || before.number < number) ? [event.flight] : [];
  if (before === undefined) return delivered;
  const known = new Set([...flights, ...delivered].map(({ id }) => id));
  return [...before.flights.filter(({ id }) => !known.has(id)), ...delivered];
}

/** The largest fraction of a line that is left free at each end. */
const MARGIN = 0.45;
/** The fraction that is left free beside a message at each end, for its trail and its arrowhead. */
const CLEARANCE = 0.25;

/** Pixels before the head of the cause's arrow that tokens in rows leave free. */
const FREE_END = 12;

/** In rows, all arrows share two vertical lines, so the step's own tokens keep clear only of the end of the cause. */
function avoidedParts({ trailTo, isFaint }: Trip, cause: Segment): readonly Segment[] {
  if (trailTo !== undefined) return [cause];
  const { from, to } = cause;
  const head = { from: to, to: { x: to.x + TRUNK.up, y: to.y } };
  const y = Math.max(to.y - FREE_END, Math.min(to.y + FREE_END, from.y));
  return [head, isFaint ? cause : { from: { x: from.x, y }, to }];
}

/** The trip at `part` (0..1). At rest it keeps a distance from both nodes, so that its trail shows where it comes from. */
export function travellerOf(trip: Trip, part: number, cause?: Segment): Traveller {
  const { key, lane, line, box, token, name, namePlaces, cards, slots, trailTo, endsAtWall, priority, waitingOrder, reaches } = trip;
  const margin = Math.min(MARGIN, spanOn(line, cards.label ?? cards.short ?? token) / 2 + CLEARANCE);
  const inside = (value: number): number => margin + value * (1 - 2 * margin);
  const end = reaches < 1 ? Math.max(margin, Math.min(reaches, 1 - margin)) : inside(1);
  const wanted = reaches < 1 ? margin + Math.min(1, part / (reaches || 1)) * (end - margin) : inside(part);
  return {
    key,
    lane,
    line,
    box,
    token,
    name,
    namePlaces,
    // A waiting message stays where it is, and the arrow passes under it.
    avoids: cause && waitingOrder === undefined ? avoidedParts(trip, cause) : undefined,
    cards,
    slots,
    trailTo,
    endsAtWall,
    priority,
    waitingOrder,
    standsFor: trip.standsFor,
    progress: part,
    wanted,
    end,
    least: 0,
    most: reaches < 1 ? end : 1,
  };
}
