/** Stepping and pausing by hand. */

import type { Session } from '#session';
import { lostWriteBefore } from '#view/step';
import { hasMoreDetail } from '../state/layout.ts';
import { sceneLoading } from '../state/scene.ts';

/** Goes to the next or the previous key event; with More detail, to the next or the previous event of any kind. */
export async function stepOnce(session: Session, direction: 1 | -1): Promise<void> {
  if (!hasMoreDetail()) await stepToStop(session, direction);
  else if (direction === 1) await session.next();
  else session.previous();
}

/** A press that comes while the scenes are being computed waits for them, so that it skips none. */
async function stepToStop(session: Session, direction: 1 | -1): Promise<void> {
  const { pending } = sceneLoading.get(session);
  if (pending !== undefined) await pending;
  await session.stepToKeyEvent(direction);
}

/** Pauses playback. While a headline is held, the run goes back to the latest key event, so that the text is not about a heartbeat. */
export function pauseAtHeadline(session: Session): void {
  const { playing, byMeaning, telling } = session.store.getState();
  session.pause();
  if (!playing || !byMeaning || hasMoreDetail()) return;
  const { cursor } = session.store.getState();
  const loss = lostWriteBefore(session, cursor);
  if (loss !== undefined) session.seek(loss);
  else if (telling.moment !== null && !telling.calm && !telling.isPast) {
    let step = cursor;
    while (step > telling.moment.frame && session.keyEvents().at(step) === undefined) step -= 1;
    if (step < cursor) session.seek(step);
  }
}
