/** Where a message is at a virtual time: a pure function, so that scrubbing gives the same picture as playing. */
import { type Flight, partAt, type VirtualTime } from '#sim';

/** A message for a paused node waits this far along its way. */
const DOOR_AT = 0.93;
/** A message that is lost as it is sent gets as far as the wall, or half-way where there is none; one to a node that is down reaches it. */
const LOST_AT = 0.5;
const DOWN_AT = 0.85;

export interface FlightPose {
  /** 0 = leaving its sender, 1 = arrived. */
  readonly part: number;
  /** 0..1. */
  readonly opacity: number;
  /** It has been lost here: a cross marks the place until it fades. */
  readonly crossed: boolean;
}

function clamp(part: number): number {
  return Math.max(0, Math.min(1, part));
}

const GONE: FlightPose = { part: 1, opacity: 0, crossed: false };

interface Circumstances {
  /** Reduced motion: whatever flies stands at the start of its way. */
  readonly still: boolean;
  /** How far a lost one gets. */
  readonly lostAt?: number | undefined;
}

/** The pose of a flight at `now`. */
export function flightPose(flight: Flight, now: VirtualTime, { still, lostAt = LOST_AT }: Circumstances): FlightPose {
  const { status, sentAt, due, waypoint } = flight;
  if (status === 'held') return { part: still ? 0 : partAt(flight, now), opacity: 1, crossed: false };
  if (status === 'waiting') return { part: DOOR_AT, opacity: 1, crossed: false };
  // No event may tell of it: a message to a node that is down just ends.
  if (now > due && !still) return GONE;
  if (waypoint !== undefined) {
    const opacity = status === 'lost' && !still ? clamp((due - now) / Math.max(1, due - waypoint.time)) : 1;
    return { part: still ? 0 : partAt(flight, now), opacity, crossed: status === 'lost' };
  }
  const part = clamp((now - sentAt) / Math.max(1, due - sentAt));
  if (status === 'lost') {
    const end = flight.lostBy === 'down' ? DOWN_AT : lostAt;
    return still || part >= end ? lostPose(end, still ? end : part) : { part, opacity: 1, crossed: false };
  }
  return { part: still ? 0 : part, opacity: 1, crossed: false };
}

/** It flies as far as any other until it is lost, and fades there for the rest of its time. */
function lostPose(lostAt: number, part: number): FlightPose {
  const fading = lostAt >= 1 ? 1 : (part - lostAt) / (1 - lostAt);
  return { part: lostAt, opacity: 1 - fading, crossed: true };
}
