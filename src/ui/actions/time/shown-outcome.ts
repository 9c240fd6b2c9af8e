/** Decides when a slide's changed run has nothing more to show. */
import { framesOfActs } from '#scenario';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { hasEnded } from '#view/narrator/range';
import { secondSessionOf } from '../../state/comparison/comparison.ts';
import { narratedRun } from '../../state/steps/step.ts';

/** Returns true if the playhead has reached the outcome of the last command. `changedAt` is the step at which the slide was changed. */
export function hasShownOutcome(session: Session, changedAt: FrameNumber): boolean {
  const second = secondSessionOf(session);
  return hasReachedOutcome(session, changedAt) && (second === undefined || hasReachedOutcome(second, changedAt));
}

function hasReachedOutcome(session: Session, changedAt: FrameNumber): boolean {
  const { cursor } = session.store.getState();
  const start = Math.max(framesOfActs(session.scenario()), changedAt + 1);
  return hasEnded(narratedRun(session), start, cursor);
}
