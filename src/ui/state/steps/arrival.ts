/** The first part of a step by hand, in which the step's message travels to its receiver and the drawing still shows the previous step. */
import type { Session } from '#session';
import type { Flight } from '#sim';
import { sessionState } from '../run-state.ts';

/** Real milliseconds. */
export const ARRIVAL_TIME = 260;

/** `flight` is set only during an arrival. `begun` is a value of `performance.now()`. */
export const arrival = sessionState<{ readonly flight: Flight | undefined; readonly begun: number }>({ flight: undefined, begun: 0 });

export function isArriving(session: Session): boolean {
  return arrival.get(session).flight !== undefined;
}
