/** Stores the open run among the author's lessons, with its outcome as the text of a scene. */
import type { Destination } from '#page/route.ts';
import { FILE_LIMIT } from '#scenario';
import type { Session } from '#session';
import { currentRun } from '../../../files/current.ts';
import { features } from '../../../installed-features.ts';
import { type SlideText, slideSource } from './slide-source.ts';

/** Resolves to the place where the slide can be edited. If it cannot be stored, a notice says why. */
export async function keepAsSlide(session: Session, outcome: SlideText): Promise<Destination | undefined> {
  const source = await slideSource(currentRun(session), outcome);
  if (source.length > FILE_LIMIT) {
    session.store.setState({ notice: { code: 'slide-too-large', detail: `${FILE_LIMIT / 1_024}` } });
    return undefined;
  }
  const keeper = features().all.find(({ keepLesson }) => keepLesson);
  const place = await keeper?.keepLesson?.(source);
  if (place === undefined) session.store.setState({ notice: { code: 'slide-not-kept', detail: '' } });
  else if (session.store.getState().notice?.code === 'slide-not-kept') session.dismissNotice();
  return place;
}
