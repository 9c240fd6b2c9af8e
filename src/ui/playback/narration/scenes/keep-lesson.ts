/** Stores the open run among the author's lessons. */
import type { Destination } from '#page/route.ts';
import { BOOKMARKS_KEPT, FILE_LIMIT } from '#scenario';
import type { Session } from '#session';
import { sceneRows } from '#view/step';
import type { Catalogue } from '#view/text';
import { runToLastScene } from '../../../actions/time/scenes.ts';
import { currentRun } from '../../../files/current.ts';
import { features } from '../../../installed-features.ts';
import { ownScenesOf, replayStart } from '../../../state/own-scenes.ts';
import { scenesOf } from '../../../state/scene.ts';
import { narratedRun } from '../../../state/step.ts';
import { lessonScene, lessonSource, type SlideText, slideSource } from './lesson-source.ts';

/** Stores the run with the scenes of its list. */
export async function keepScenes(session: Session, title: string, text: Catalogue): Promise<Destination | undefined> {
  if (replayStart(session) !== undefined) await runToLastScene(session);
  const { head } = session.store.getState();
  const own = ownScenesOf(session)?.all() ?? [];
  // One row too many tells `lessonSource` to end the run early.
  const rows = sceneRows(narratedRun(session), own, head, text, BOOKMARKS_KEPT + 1).map((row) => lessonScene(row, head, text));
  const { scenes } = scenesOf(session);
  const all = [...scenes, ...rows.filter((row) => scenes.every(({ frame }) => frame !== row.frame))].sort((a, b) => a.frame - b.frame);
  return keep(session, await lessonSource(currentRun(session), title, all));
}

/** Stores the run with one further scene, at the step that is shown. */
export async function keepAsSlide(session: Session, slide: SlideText): Promise<Destination | undefined> {
  return keep(session, await slideSource(currentRun(session), slide));
}

/** Resolves to the place where the lesson can be edited. If it cannot be stored, a notice says why. */
async function keep(session: Session, source: string): Promise<Destination | undefined> {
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
