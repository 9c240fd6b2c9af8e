/** The trips of all messages and client calls in a frame: their curves, and where on them they are at a time. */
import type { Flight, Frame, VirtualTime } from '#sim';
import type { ClientLeg } from './client.ts';
import type { FlightPose } from './flight.ts';
import { flightPose } from './flight.ts';
import type { LinkCurve, StageLayout } from './layout.ts';
import { extentOf, linkCurve, placeOf, wayBetween } from './layout.ts';
import type { Traveller } from './message-spots.ts';
import { SIGN, spanOn } from './message-spots.ts';
import type { Area, Size } from './space.ts';
import { textWidth } from './text-width.ts';
import type { Wall } from './walls.ts';
import { wallPart } from './walls.ts';

export const PILL_HEIGHT = 20;

export function pillWidth(words: string): number {
  return Math.max(PILL_HEIGHT + 6, textWidth(words, 12) + 15);
}

export interface Trip extends Pick<Traveller, 'key' | 'lane' | 'curve' | 'label' | 'isSelected'> {
  /** How far it gets (0..1). */
  readonly reaches: number;
  /** `still`: the user prefers reduced motion. */
  readonly poseAt: (now: VirtualTime, still: boolean) => FlightPose;
}

interface FlightCircumstances {
  readonly walls: readonly Wall[];
  readonly label: Size | undefined;
  readonly isSelected: boolean;
  /** It has just been delivered. */
  readonly hasArrived: boolean;
  /** It leaves this much later than it was sent. */
  readonly delay: VirtualTime;
}

const ARRIVED: FlightPose = { part: 1, opacity: 1, crossed: false };

export function flightTrip(layout: StageLayout, flight: Flight, circumstances: FlightCircumstances): Trip {
  const { walls, label, isSelected, hasArrived, delay } = circumstances;
  const { from, to } = flight.message;
  const curve = linkCurve(layout, from, to);
  const lostAt = flight.status === 'lost' ? wallPart(walls, curve.from, curve.to) : undefined;
  return {
    key: `message ${flight.id}`,
    lane: `${from}-${to}`,
    curve,
    label,
    isSelected,
    reaches: flight.status === 'lost' && flight.waypoint === undefined ? flightPose(flight, flight.due, { still: true, lostAt }).part : 1,
    poseAt: (now, still) => (hasArrived ? ARRIVED : flightPose(flight, now, { still, lostAt, delay })),
  };
}

/** The message that the frame's event delivered. It is left out if a reply has taken its place. */
export function arrivedFlight({ event, number, flights }: Frame): Flight | undefined {
  if (event.type !== 'deliver') return undefined;
  const { from, to } = event.flight.message;
  const isAnswered = flights.some(({ sentIn, message }) => sentIn === number && message.from === to && message.to === from);
  return isAnswered ? undefined : event.flight;
}

export function clientTrip(layout: StageLayout, plate: Area, { call, isAnswer, from, to }: ClientLeg, label: Size | undefined): Trip {
  const node = placeOf(layout, call.node);
  const direct: LinkCurve = { from: plate, control: plate, to: node };
  const plateReach = (spanOn(direct, plate) / 2) * Math.hypot(node.x - plate.x, node.y - plate.y);
  const nodeReach = extentOf(layout, call.node) + 2;
  return {
    key: `call ${call.call} ${isAnswer}`,
    lane: `client ${call.node} ${isAnswer}`,
    curve: isAnswer ? wayBetween(node, plate, nodeReach, plateReach) : wayBetween(plate, node, plateReach, nodeReach),
    label,
    isSelected: false,
    reaches: 1,
    poseAt: (now, still) => ({
      part: still ? 0.5 : Math.max(0, Math.min(1, (now - from) / (to - from || 1))),
      opacity: now > to ? 0 : 1,
      crossed: false,
    }),
  };
}

/** The largest fraction of a curve that is left free at each end. */
const MARGIN = 0.3;

/** The trip at `part` (0..1). Its ends are moved inwards, so that the label starts and ends beside the nodes, not on them. */
export function travellerOf({ key, lane, curve, label, isSelected, reaches }: Trip, part: number): Traveller {
  const margin = Math.min(MARGIN, spanOn(curve, label ?? SIGN) / 2);
  const inside = (value: number) => margin + value * (1 - 2 * margin);
  const end = reaches < 1 ? Math.max(margin, Math.min(reaches, 1 - margin)) : inside(1);
  const wanted = reaches < 1 ? margin + Math.min(1, part / (reaches || 1)) * (end - margin) : inside(part);
  return { key, lane, curve, label, isSelected, progress: part, wanted, end, least: 0, most: reaches < 1 ? end : 1 };
}
