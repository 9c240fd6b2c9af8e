/** Decides when a slide's changed run has nothing more to show. */
import { framesOfActs } from '#scenario';
import type { Session } from '#session';
import { type FrameNumber, paceOf } from '#sim';
import { hasOutcomes, OUTCOMES } from '#view/step';
import { secondSessionOf } from '../../state/comparison.ts';
import { narratedRun } from '../../state/step.ts';

/** A kind of cluster without outcomes gets this many minimum election timeouts, which is enough for a new leader. */
const TIMEOUTS_WITHOUT_OUTCOME = 4;

/** Returns true if the playhead has reached the outcome of the last command. `changedAt` is the step at which the slide was changed. */
export function hasShownOutcome(session: Session, changedAt: FrameNumber): boolean {
  const second = secondSessionOf(session);
  return hasReachedOutcome(session, changedAt) && (second === undefined || hasReachedOutcome(second, changedAt));
}

function hasReachedOutcome(session: Session, changedAt: FrameNumber): boolean {
  const { cursor } = session.store.getState();
  const start = Math.max(framesOfActs(session.scenario()), changedAt + 1);
  if (cursor < start) return false;
  if (!hasOutcomes(session.setup())) {
    const elapsed = session.frame(cursor).time - session.frame(start).time;
    return elapsed >= TIMEOUTS_WITHOUT_OUTCOME * paceOf(session.setup()).election;
  }
  const run = narratedRun(session);
  for (let step = cursor; step >= start; step = run.keyEvents().stopBefore(step)) {
    const outcome = OUTCOMES.at(run, step);
    if (outcome !== undefined && outcome.state?.isInterim !== true) return true;
  }
  return false;
}
