/** What a run costs, by count and not by the clock: so a limit is reached at the same frame on every machine. */
import { LIMITS } from './setup.ts';

/** Bytes of what frames keep, as engines store it, rounded up. */
export const BYTES = { reference: 8, flight: 120, flightList: 800, link: 120, entry: 100, pair: 40 } as const;

/** The limits that end a run: the number of its events, the memory of its frames, and the number of messages in flight. */
export type RunLimit = 'limit-frames' | 'limit-kept' | 'limit-flights';

export class Cost {
  /** Messages in flight that were looked at or changed, and links. */
  touched = 0;
  /** Bytes that some frame keeps and the frame before it did not have. */
  kept = 0;
  /** The most messages that one Raft group has had in flight at once. */
  mostFlights = 0;

  /** Returns the limit at which the run must end, if it has reached one. `lastFrame` is the number of its newest frame. */
  limitReached(lastFrame: number): RunLimit | undefined {
    if (this.mostFlights >= LIMITS.flights) return 'limit-flights';
    if (this.kept >= LIMITS.keptBytes) return 'limit-kept';
    return lastFrame >= LIMITS.frames ? 'limit-frames' : undefined;
  }
}

/** A caller has asked for more of a run that has ended at a limit. */
export class RunLimitError extends RangeError {
  constructor(limit: RunLimit, lastFrame: number) {
    const limits: Record<RunLimit, string> = {
      'limit-frames': `its size limit of ${LIMITS.frames} events`,
      'limit-kept': 'its size limit in memory',
      'limit-flights': `the limit of ${LIMITS.flights} messages in flight`,
    };
    super(`The run has reached ${limits[limit]} at frame ${lastFrame}.`);
  }
}
