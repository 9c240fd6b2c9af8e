/**
 * The messages in flight as frames keep them. A short list is a plain array. A long one would need memory for a full copy in every frame,
 * so successive frames share its unchanged chunks, and `Frame.flights` is a getter that joins them on demand.
 */
import type { FrameNumber } from '../command.ts';
import type { Flight, Frame } from '../frame.ts';

/** The number of joined arrays that a run keeps. Views compare the arrays of neighbouring frames by identity. */
const JOINED_KEPT = 16;

/** An immutable list of flights, which is stored as chunks. */
export class FlightList {
  readonly length: number;
  readonly #chunks: readonly (readonly Flight[])[];
  /** The run's lists that have a joined array, oldest first. All lists of a run share this queue. */
  readonly #joinedLists: FlightList[];
  #joined: readonly Flight[] | undefined;

  constructor(chunks: readonly (readonly Flight[])[], length: number, joinedLists: FlightList[]) {
    this.length = length;
    this.#chunks = chunks;
    this.#joinedLists = joinedLists;
  }

  toArray(): readonly Flight[] {
    if (this.#joined !== undefined) return this.#joined;
    this.#joined = joinChunks(this.#chunks);
    this.#joinedLists.push(this);
    const oldest = this.#joinedLists.length > JOINED_KEPT ? this.#joinedLists.shift() : undefined;
    if (oldest !== undefined) oldest.#joined = undefined;
    return this.#joined;
  }

  /** Returns an end of the list that includes every flight which was sent in this frame. It is quicker than `toArray`. */
  tailFor(frame: FrameNumber): readonly Flight[] {
    const first = this.#chunks.findLastIndex(([oldest]) => oldest?.sentIn !== frame);
    return joinChunks(this.#chunks.slice(Math.max(0, first)));
  }
}

export function joinChunks(chunks: readonly (readonly Flight[])[]): Flight[] {
  return chunks.length === 1 ? (chunks[0] as Flight[]).slice() : ([] as Flight[]).concat(...chunks);
}

export type StoredFlights = readonly Flight[] | FlightList;

/** The key of a frame's `FlightList`. The property is not enumerable, so a frame prints and compares like plain data. */
const LIST = Symbol('flights');

type FrameWithList = Frame & { readonly [LIST]?: FlightList };

const JOINING_GETTER: PropertyDescriptor = {
  enumerable: true,
  configurable: true,
  get(this: FrameWithList): readonly Flight[] | undefined {
    return this[LIST]?.toArray();
  },
};

/** Turns a new object with the fields of a frame into that frame. */
export function toFrame<Fields extends Omit<Frame, 'flights'> & { readonly flights: StoredFlights }>(fields: Fields): Fields & Frame {
  const { flights } = fields;
  if (flights instanceof FlightList) Object.defineProperties(fields, { [LIST]: { value: flights }, flights: JOINING_GETTER });
  return fields as Fields & Frame;
}

/** Returns a frame's flights without joining them. */
export function storedFlights(frame: FrameWithList): StoredFlights {
  return frame[LIST] ?? frame.flights;
}

/** Returns a copy of a frame with some fields changed. Use it for any copy that is kept, because a spread would join a long list. */
export function changeFrame(frame: FrameWithList, changes: Partial<Omit<Frame, 'flights'>>): Frame {
  if (frame[LIST] === undefined) return { ...frame, ...changes };
  return Object.assign(Object.defineProperties({}, Object.getOwnPropertyDescriptors(frame)) as Frame, changes);
}
