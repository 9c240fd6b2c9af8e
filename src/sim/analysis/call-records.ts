/**
 * Collects every client call of a run, because a frame holds only the most recent ones. A frame in which no call has changed costs only a
 * look at its facts.
 */

import type { Index, NodeId } from '#raft';
import type { FrameNumber } from '../command.ts';
import type { ClientCall, Frame } from '../frame.ts';
import { GIVEN_CALLS } from '../given.ts';
import { nodeOf } from '../role.ts';

export interface CallRecord {
  /** The call as the last frame that held it showed it. */
  readonly call: ClientCall;
  /** The client, which is identified by the node that it asked first. */
  readonly client: NodeId;
  /** The frame in which the response arrived or the client gave up. */
  readonly endedIn: FrameNumber | undefined;
  /** The first frame in which any node applied the request. */
  readonly appliedIn: FrameNumber | undefined;
  /** The call's position in the log: a write's own index, or the index that the node had applied when it served a read. */
  readonly index: Index | undefined;
}

export class CallRecords {
  readonly #records = new Map<number, CallRecord>();
  #shown: readonly ClientCall[] = [];
  #all: readonly CallRecord[] | undefined;

  /** Records the calls of a frame. Frames must be passed in order, starting with the first. */
  note(frame: Frame): void {
    if (frame.calls !== this.#shown) this.#noteCalls(frame);
    for (const fact of frame.facts) {
      if (fact.type === 'Applied') {
        if (fact.call > GIVEN_CALLS && !this.#records.has(fact.call)) this.#put(givenRecord(fact.call, fact.op, frame));
        if (this.#records.get(fact.call)?.appliedIn === undefined) this.#change(fact.call, { appliedIn: frame.number, index: fact.index });
      } else if (fact.type === 'ReadServed' || fact.type === 'LocalReadServed') {
        this.#change(fact.call, { index: appliedIn(frame) ?? fact.index });
      }
    }
  }

  /** Returns the records in the order of their requests. The array remains the same object until a record changes. */
  all(): readonly CallRecord[] {
    this.#all ??= [...this.#records.values()].sort((a, b) => a.call.call - b.call.call);
    return this.#all;
  }

  #noteCalls(frame: Frame): void {
    this.#shown = frame.calls;
    for (const call of frame.calls) {
      const known = this.#records.get(call.call);
      if (known === undefined) this.#put({ call, client: call.node, endedIn: endOf(call, frame), appliedIn: undefined, index: undefined });
      else if (known.call !== call) this.#put({ ...known, call, endedIn: known.endedIn ?? endOf(call, frame) });
    }
  }

  #change(call: number, change: Partial<CallRecord>): void {
    const known = this.#records.get(call);
    if (known !== undefined) this.#put({ ...known, ...change });
  }

  #put(record: CallRecord): void {
    this.#records.set(record.call.call, record);
    this.#all = undefined;
  }
}

/**
 * Returns the record of a write that the scenario has put into an initial log. It was requested before the run, and its client is gone, but
 * later reads cannot be explained without it.
 */
function givenRecord(number: number, op: ClientCall['op'], { event }: Frame): CallRecord {
  const node = event.type === 'origin' ? 0 : event.node;
  const asked = { call: number, node, op, askedAt: 0, askedIn: 0, attempts: 1 };
  const call = { ...asked, status: 'unknown', result: undefined, repeated: false, endedAt: 0 } as const;
  return { call, client: node, endedIn: 0, appliedIn: undefined, index: undefined };
}

function endOf({ status }: ClientCall, { number }: Frame): FrameNumber | undefined {
  return status === 'pending' ? undefined : number;
}

/** Returns the applied index of the node at which the frame's event happened. */
function appliedIn({ event, nodes }: Frame): Index | undefined {
  return event.type === 'origin' ? undefined : nodeOf(nodes, event.node)?.applied;
}
