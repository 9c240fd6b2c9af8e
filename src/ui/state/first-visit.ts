/** Recognizes the election that the page opens by itself. */
import { openingScenario } from '#scenario';
import type { SessionState } from '#session';

const OPENING_NAME = openingScenario().name;

/** True in that election until the user gives a command, however it was opened. */
export function isUntouchedOpening({ name, acts }: SessionState): boolean {
  return name === OPENING_NAME && acts === 0;
}

/** A first visit introduces Raft in its own sentences. Opened by its name, the same run tells its scenes like any other scenario. */
export function isFirstVisit(state: SessionState): boolean {
  return state.isFirst && isUntouchedOpening(state);
}
