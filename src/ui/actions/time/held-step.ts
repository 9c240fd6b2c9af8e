/** The step to which Pause returns, so that the text is not about a heartbeat. */
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { lostWriteBefore } from '#view/step';

/**
 * Returns the latest key event of the headline, during the few seconds for which playback holds it. Otherwise, and if that event came
 * before playback started, it returns undefined and Pause keeps the picture.
 */
export function heldStep(session: Session): FrameNumber | undefined {
  const { playing, byMeaning, telling, cursor } = session.store.getState();
  const { moment, heldSince, playedFrom, calm, isPast } = telling;
  if (!playing || !byMeaning || moment === null || heldSince === null) return undefined;
  let step = lostWriteBefore(session, cursor, heldSince);
  if (step === undefined && !calm && !isPast) {
    step = cursor;
    while (step > moment.frame && session.keyEvents().at(step) === undefined) step -= 1;
  }
  return step !== undefined && playedFrom <= step && step < cursor ? step : undefined;
}
