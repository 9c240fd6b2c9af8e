/** The list of messages in flight. */
import type { MessageId, VirtualTime } from '../command.ts';
import { BYTES, type Cost } from '../cost.ts';
import type { Flight } from '../frame.ts';
import { FlightList, joinChunks, type StoredFlights } from './flight-list.ts';

const CHUNK_LENGTH = 128;

/** Up to this length, a copy of the whole list needs no more memory than a `FlightList`. */
const PLAIN_LENGTH = 256;

/**
 * Owns the messages in flight, and adds the memory that frames need for them to the run's cost.
 *
 * Invariants:
 * - The flights are sorted by id, which is the order in which they were sent.
 * - A flight is immutable, because earlier frames refer to it. To change a flight, replace it.
 * - A lost flight stays in the list until its `due` time, so that the picture can fade it out.
 * - There is at least one chunk, and only a sole chunk can be empty. Two neighbouring chunks never fit into one.
 * - A chunk that a frame refers to is never changed, but copied first.
 */
export class Flights {
  readonly #cost: Cost;
  readonly #chunks: Flight[][] = [[]];
  /** The chunks that no frame refers to. */
  readonly #unshared = new Set<Flight[]>(this.#chunks);
  #count = 0;
  /** The list that `share` last returned, or undefined if the flights have changed since then. */
  #shared: StoredFlights | undefined;
  /** See `FlightList`. */
  readonly #joinedLists: FlightList[] = [];
  /** The time at which each lost flight finishes fading. */
  readonly #fadeEnds = new Map<MessageId, VirtualTime>();
  /** No lost flight finishes fading before this time. */
  #nextFadeEnd = Number.POSITIVE_INFINITY;

  constructor(cost: Cost) {
    this.#cost = cost;
  }

  get count(): number {
    return this.#count;
  }

  find(id: MessageId): Flight | undefined {
    const chunk = this.#chunks[this.#chunkIndexOf(id)] as Flight[];
    const index = indexIn(chunk, id);
    return index < 0 ? undefined : chunk[index];
  }

  /** Returns a copy, so that the caller can change flights while it iterates. */
  list(): readonly Flight[] {
    return joinChunks(this.#chunks);
  }

  /** Returns the list for a frame. Successive frames share one list for as long as no flight changes. */
  share(): StoredFlights {
    this.#shared ??= this.#count <= PLAIN_LENGTH ? this.#plainCopy() : this.#sharedChunks();
    return this.#shared;
  }

  #plainCopy(): readonly Flight[] {
    this.#cost.kept += this.#count * BYTES.reference;
    return this.list();
  }

  #sharedChunks(): FlightList {
    let references = this.#chunks.length;
    for (const chunk of this.#unshared) references += chunk.length;
    this.#unshared.clear();
    this.#cost.kept += references * BYTES.reference + BYTES.flightList;
    return new FlightList(this.#chunks.slice(), this.#count, this.#joinedLists);
  }

  /** The flight's id must be higher than all earlier ids. */
  add(flight: Flight): void {
    const { entries, snapshot } = flight.message;
    if (this.#chunks.at(-1)?.length === CHUNK_LENGTH) this.#chunks.push([]);
    this.#chunkToChange(this.#chunks.length - 1).push(flight);
    this.#count += 1;
    this.#cost.mostFlights = Math.max(this.#cost.mostFlights, this.#count);
    this.#cost.kept += BYTES.flight + entries.length * BYTES.entry + (snapshot?.data?.length ?? 0);
  }

  /** Replaces the flight that has the same id, if there still is one. */
  replace(flight: Flight): void {
    const chunkIndex = this.#chunkIndexOf(flight.id);
    const index = indexIn(this.#chunks[chunkIndex] as Flight[], flight.id);
    if (index < 0) return;
    this.#chunkToChange(chunkIndex)[index] = flight;
    this.#cost.touched += 1;
    this.#cost.kept += BYTES.flight;
    if (flight.status !== 'lost') return;
    this.#fadeEnds.set(flight.id, flight.due);
    this.#nextFadeEnd = Math.min(this.#nextFadeEnd, flight.due);
  }

  remove(id: MessageId): void {
    const chunkIndex = this.#chunkIndexOf(id);
    const index = indexIn(this.#chunks[chunkIndex] as Flight[], id);
    if (index < 0) return;
    this.#chunkToChange(chunkIndex).splice(index, 1);
    this.#count -= 1;
    this.#mergeWithNext(chunkIndex);
    this.#mergeWithNext(chunkIndex - 1);
  }

  /** Removes the lost flights that have finished fading. */
  removeFaded(now: VirtualTime): void {
    if (this.#nextFadeEnd > now) return;
    this.#nextFadeEnd = Number.POSITIVE_INFINITY;
    for (const [id, end] of this.#fadeEnds) {
      if (end > now) this.#nextFadeEnd = Math.min(this.#nextFadeEnd, end);
      else {
        this.#fadeEnds.delete(id);
        this.remove(id);
      }
    }
  }

  /** Returns the chunk at this index, after replacing it with a copy if a frame refers to it. */
  #chunkToChange(index: number): Flight[] {
    this.#shared = undefined;
    const chunk = this.#chunks[index] as Flight[];
    if (this.#unshared.has(chunk)) return chunk;
    const copy = chunk.slice();
    this.#chunks[index] = copy;
    this.#unshared.add(copy);
    return copy;
  }

  /** Joins a chunk with the next one if they fit into one. Otherwise a few old flights could each keep a chunk of their own. */
  #mergeWithNext(index: number): void {
    if (index < 0 || index + 1 >= this.#chunks.length) return;
    const [chunk, next] = this.#chunks.slice(index, index + 2) as [Flight[], Flight[]];
    if (chunk.length + next.length > CHUNK_LENGTH) return;
    this.#chunkToChange(index).push(...next);
    this.#chunks.splice(index + 1, 1);
    this.#unshared.delete(next);
  }

  /** Returns the index of the only chunk that can hold this id. */
  #chunkIndexOf(id: MessageId): number {
    let low = 0;
    let high = this.#chunks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      const first = this.#chunks[middle]?.[0] as Flight;
      if (first.id <= id) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

/** Finds the flight by binary search. Returns -1 if no flight has this id. */
function indexIn(flights: readonly Flight[], id: MessageId): number {
  let low = 0;
  let high = flights.length - 1;
  while (low <= high) {
    const middle = (low + high) >> 1;
    const found = (flights[middle] as Flight).id;
    if (found === id) return middle;
    if (found < id) low = middle + 1;
    else high = middle - 1;
  }
  return -1;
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
