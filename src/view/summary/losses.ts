/** Records the messages that the network has lost. A frame shows a lost message only for as long as it fades. */
import { type Flight, type Frame, type FrameNumber, sentBy } from '#sim';
import { type AtStep, countUpTo } from './facts.ts';

export interface Loss extends AtStep {
  readonly flight: Flight;
}

/** A partition can lose messages for as long as a run lasts, so a query returns only the first ones. */
const MOST_RETURNED = 2_000;

/**
 * Invariants:
 * - `#losses` ascends by frame.
 * - It omits messages to a node that is down, and heartbeats that the user did not drop by hand.
 */
export class Losses {
  readonly #losses: Loss[] = [];

  add(previous: Frame, frame: Frame): void {
    // An event other than a command can lose only the messages that it sends.
    for (const flight of frame.event.type === 'command' ? changedFlights(previous, frame) : sentBy(frame)) {
      if (flight.status === 'lost' && isWorthKeeping(flight)) this.#losses.push({ frame: frame.number, flight });
    }
  }

  /** Returns the losses after the step `from`, up to and including `to`. */
  between(from: FrameNumber, to: FrameNumber): readonly Loss[] {
    const start = countUpTo(this.#losses, from);
    return this.#losses.slice(start, Math.min(countUpTo(this.#losses, to), start + MOST_RETURNED));
  }
}

/** A command can lose any message that is in flight. */
function changedFlights(previous: Frame, { flights }: Frame): readonly Flight[] {
  const alreadyLost = new Set(previous.flights.filter(({ status }) => status === 'lost').map(({ id }) => id));
  return flights.filter(({ id }) => !alreadyLost.has(id));
}

function isWorthKeeping({ message: { type }, lostBy }: Flight): boolean {
  return lostBy === 'dropped' || (lostBy !== 'down' && type !== 'MsgHeartbeat' && type !== 'MsgHeartbeatResp');
}

/** True if the user or one of the user's filters has dropped the message. */
export function wasDropped({ flight: { lostBy } }: Loss): boolean {
  return lostBy === 'dropped' || lostBy === 'filter';
}
