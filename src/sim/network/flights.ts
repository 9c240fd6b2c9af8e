/** The list of messages in flight. */
import type { MessageId, VirtualTime } from '../command.ts';
import { BYTES, type Cost } from '../cost.ts';
import type { Flight } from '../frame.ts';

/**
 * Owns the messages in flight, and adds the memory that frames need for them to the run's cost.
 *
 * Invariants:
 * - The flights are sorted by id, which is the order in which they were sent.
 * - A flight is immutable, because earlier frames refer to it. To change a flight, replace it.
 * - A lost flight stays in the list until its `due` time, so that the picture can fade it out.
 */
export class Flights {
  readonly #cost: Cost;
  #flights: Flight[] = [];
  /** The copy that `share` last returned, or undefined if the list has changed since then. */
  #sharedCopy: readonly Flight[] | undefined;
  /** No lost flight finishes fading before this time. */
  #nextFadeEnd: VirtualTime | undefined;

  constructor(cost: Cost) {
    this.#cost = cost;
  }

  get count(): number {
    return this.#flights.length;
  }

  find(id: MessageId): Flight | undefined {
    const index = this.#indexOf(id);
    return index < 0 ? undefined : this.#flights[index];
  }

  /** Returns a copy, so that the caller can change flights while it iterates. */
  list(): readonly Flight[] {
    return this.#flights.slice();
  }

  /** Returns the list for a frame. Successive frames share one array for as long as no flight changes. */
  share(): readonly Flight[] {
    if (this.#sharedCopy === undefined) {
      this.#sharedCopy = this.list();
      this.#cost.kept += this.count * BYTES.reference;
    }
    return this.#sharedCopy;
  }

  /** The flight's id must be higher than all earlier ids. */
  add(flight: Flight): void {
    const { entries, snapshot } = flight.message;
    this.#flights.push(flight);
    this.#sharedCopy = undefined;
    this.#cost.kept += BYTES.flight + entries.length * BYTES.entry + (snapshot?.data?.length ?? 0);
  }

  /** Replaces the flight that has the same id, if there still is one. */
  replace(flight: Flight): void {
    if (flight.status === 'lost') this.#noteFadeEnd(flight.due);
    const index = this.#indexOf(flight.id);
    if (index < 0) return;
    this.#flights[index] = flight;
    this.#sharedCopy = undefined;
    this.#cost.touched += 1;
    this.#cost.kept += BYTES.flight;
  }

  remove(id: MessageId): void {
    const index = this.#indexOf(id);
    if (index < 0) return;
    this.#flights.splice(index, 1);
    this.#sharedCopy = undefined;
  }

  /** Removes the lost flights that have finished fading. */
  removeFaded(now: VirtualTime): void {
    if (this.#nextFadeEnd === undefined || this.#nextFadeEnd > now) return;
    this.#flights = this.#flights.filter(({ status, due }) => status !== 'lost' || due > now);
    this.#sharedCopy = undefined;
    this.#nextFadeEnd = undefined;
    for (const { status, due } of this.#flights) if (status === 'lost') this.#noteFadeEnd(due);
  }

  #noteFadeEnd(time: VirtualTime): void {
    this.#nextFadeEnd = Math.min(this.#nextFadeEnd ?? time, time);
  }

  /** Finds the flight by binary search. Returns -1 if no flight has this id. */
  #indexOf(id: MessageId): number {
    let low = 0;
    let high = this.#flights.length - 1;
    while (low <= high) {
      const middle = (low + high) >> 1;
      const found = (this.#flights[middle] as Flight).id;
      if (found === id) return middle;
      if (found < id) low = middle + 1;
      else high = middle - 1;
    }
    return -1;
  }
}

/** Returns the fraction of its link, from 0 to 1, that a message has covered at `time`. A held or lost message stays where it stopped. */
export function partAt({ status, sentAt, due, waypoint }: Flight, time: VirtualTime): number {
  const { time: since, part } = waypoint ?? { time: sentAt, part: 0 };
  if (status !== 'flying') return status === 'waiting' ? 1 : part;
  return part + (1 - part) * Math.max(0, Math.min(1, (time - since) / Math.max(1, due - since)));
}

/** Returns the flight with its present position recorded, so that its picture does not jump when its status or arrival time changes. */
export function withWaypoint(flight: Flight, now: VirtualTime): Flight {
  return { ...flight, waypoint: { time: now, part: partAt(flight, now) } };
}
