/** Gives the stage the scenes of the open run: its bookmarks, or the scenes of its preset. */
import type { Bookmark } from '#scenario';
import { loadedPreset, type Session } from '#session';
import { authoredUntil } from '#view/time';
import { captionsOf, marksOf, sceneOfCaption } from '../captions/captions.ts';
import { hasAuthor, stageScene } from '../stage-scene.ts';
import { lastPresetFrame, sceneSequenceNow, scenesNow } from './preset-scenes.ts';
import { type Scenes, scenesOf, setScenes } from './scene.ts';

interface StageScenes extends Scenes {
  /** The step buttons stop at the scenes, and also at the bookmarks and captions that are not scenes. */
  readonly stops: readonly Bookmark[];
}

export function stageScenesOf(session: Session): StageScenes {
  const { name, cluster } = session.scenario();
  const { slidePlace, versus } = session.store.getState();
  const [bookmarks, captions] = [marksOf(session), captionsOf(session)];
  const sequence = sceneSequenceNow(session);
  const isSlide = slidePlace !== null;
  const { beats, lastDescribedFrame } = isSlide ? sequence : scenesNow(session);
  const stops = new Map([...captions.map(sceneOfCaption), ...sequence.beats, ...beats].map((stop) => [stop.frame, stop]));
  const common = lastPresetFrame(session);
  const isAuthored = hasAuthor(stageScene.get(session));
  const isRecorded = cluster.logs !== undefined || cluster.code !== undefined;
  const tellsCommands = common !== undefined && !isAuthored && versus === null && !isRecorded && !(isSlide && bookmarks.length > 0);
  return {
    scenes: beats,
    captions,
    lastDescribedFrame,
    ownAfter: tellsCommands ? authoredUntil(bookmarks, common) : undefined,
    isChangedPreset: !isAuthored && (common ?? Number.MAX_SAFE_INTEGER) < Number.MAX_SAFE_INTEGER,
    openingView: loadedPreset(name)?.head().view,
    stops: [...stops.values()].sort((a, b) => a.frame - b.frame),
  };
}

/** Nearly every part of the screen depends on the scenes, so equal ones are not published again. */
export function publishScenes(session: Session, { stops, ...scenes }: StageScenes): void {
  const keyOf = (each: Scenes): string =>
    JSON.stringify([each.scenes, each.captions, each.lastDescribedFrame, each.ownAfter, each.isChangedPreset, each.openingView]);
  if (keyOf(scenes) !== keyOf(scenesOf(session))) setScenes(session, scenes);
  session.setPlay({ from: scenes.scenes[0]?.frame ?? 0, scenes: stops });
}
