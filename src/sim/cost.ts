/** Measures the cost of a run by counting rather than timing, so that every computer reaches a limit at the same frame. */
import { LIMITS } from './setup.ts';

/** The estimated memory of each kind of object in a frame, in bytes and rounded up. */
export const BYTES = { reference: 8, flight: 120, flightList: 800, link: 120, entry: 100, pair: 40 } as const;

/** The limits that end a run: the number of its events, the memory of its frames, and the number of messages in flight. */
export type RunLimit = 'limit-frames' | 'limit-kept' | 'limit-flights';

export class Cost {
  /** The number of times that a message in flight or a link was read or changed. Tests use it to bound the work of a command. */
  touched = 0;
  /** The estimated bytes of all frames. An object that several frames share counts once. */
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

/** The error that is thrown when a caller asks for more of a run that has ended at a limit. */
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
