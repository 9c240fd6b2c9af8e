/** The step to which Pause returns, so that the text is not about a heartbeat. */
import type { Session, SessionState } from '#session';
import type { FrameNumber } from '#sim';
import { lostWriteIn, type NarratedRun } from '#view/step';
import { isHeadlineOver, isQuiet } from '../../state/playback-headline.ts';

/**
 * Returns the step of the outcome or the headline that playback shows. It returns undefined if the text describes the cluster's state, or
 * an event from before playback started. Pause then keeps the picture.
 */
export function heldStep(session: Session, run: NarratedRun): FrameNumber | undefined {
  const { playing, byMeaning, telling, cursor } = session.store.getState();
  if (!playing || !byMeaning) return undefined;
  const step = run.outcomes?.standingStep(run, cursor, isQuiet(telling)) ?? headlineStep(session, telling, cursor);
  return step !== undefined && telling.playedFrom <= step && step < cursor ? step : undefined;
}

function headlineStep(session: Session, telling: SessionState['telling'], cursor: FrameNumber): FrameNumber | undefined {
  const { moment } = telling;
  if (moment === null || isHeadlineOver(telling, session.frame(cursor), session.setup())) return undefined;
  return lostWriteIn(session, moment, cursor) ?? moment.frame;
}
