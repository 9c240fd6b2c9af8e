/** The substep that the user has chosen. */
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { runState } from '#ui/state/run-state.ts';

interface Place {
  readonly frame: FrameNumber;
  /** From 0; beyond the last: the last. */
  readonly at: number;
  /** On the way of a write the next step is the write's, also where it is in another node. */
  readonly follows: boolean;
}

export const store = runState<Place>({ frame: -1, at: 0, follows: true }, ({ follows }) => ({ follows }));

export function goToStep(session: Session, frame: FrameNumber, at: number): void {
  store.set(session, { frame, at });
}
