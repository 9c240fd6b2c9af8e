/** The step to which Pause returns, so that the text is not about a heartbeat. */
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import type { NarratedRun } from '#view/step';
import { headlineStep } from '../../state/playback-headline.ts';

/**
 * Returns the step of the outcome or the headline that playback shows. It returns undefined if the text describes the cluster's state, or
 * an event from before playback started. Pause then keeps the picture.
 */
export function heldStep(session: Session, run: NarratedRun): FrameNumber | undefined {
  const { playing, byMeaning, telling, cursor } = session.store.getState();
  if (!playing || !byMeaning) return undefined;
  const step = headlineStep(run, telling, cursor);
  return step !== undefined && telling.playedFrom <= step && step < cursor ? step : undefined;
}
