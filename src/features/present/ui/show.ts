/** Moving through a demonstration by its beats, and back to where it was left. */
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import {
  adjacentOwnScene,
  presetScenesKnown,
  replayStart,
  runToLastScene,
  runToScene,
  sceneSequenceNow,
  stepOnce,
  stopAtOwnScenes,
} from '#ui/kit/run.ts';
import type { Beat } from '#view/time';
import { latestSceneAt } from '#view/time';

/** What a presentation goes through: the beats of a run, or a lesson. */
export interface SceneNavigator {
  /** Resolves when the scenes are known. Await it before each move. */
  readonly ready: (session: Session) => Promise<unknown>;
  readonly next: (session: Session) => Promise<void>;
  readonly previous: (session: Session) => Promise<void>;
  readonly first: (session: Session) => Promise<void>;
  readonly last: (session: Session) => Promise<void>;
  /** `start` is the step at which the last move between scenes ended. */
  readonly reset: (session: Session, start: FrameNumber) => Promise<void>;
}

/** The named beats: none where the run has natural ones only. */
export function presentedScenes(session: Session): readonly Beat[] {
  return sceneSequenceNow(session).beats;
}

/** The beat shown; undefined where the run has natural ones. */
export function currentScene(session: Session): Beat | undefined {
  const { cursor } = session.store.getState();
  const { beats, lastDescribedFrame } = sceneSequenceNow(session);
  return cursor > lastDescribedFrame ? undefined : latestSceneAt(beats, cursor);
}

/** The beat to come, as far as it is known. */
export function sceneAhead(session: Session): Beat | undefined {
  const { cursor } = session.store.getState();
  const { beats, until } = sceneSequenceNow(session);
  const named = beats.find(({ frame }) => frame > cursor);
  if (named !== undefined) return named;
  const stop = until < Number.MAX_SAFE_INTEGER ? session.stopEvents().stopAfter(cursor) : undefined;
  return stop === undefined ? undefined : { frame: Math.min(stop, adjacentOwnScene(session, cursor, 1) ?? stop), name: '' };
}

async function next(session: Session): Promise<void> {
  const { beats, until } = sceneSequenceNow(session);
  const scene = beats.find(({ frame }) => frame > session.store.getState().cursor);
  if (scene !== undefined) await runToScene(session, scene.frame);
  else if (session.frame(session.store.getState().cursor).manual !== undefined) await stepOnce(session, 1);
  else if (until < Number.MAX_SAFE_INTEGER) await session.stepToKeyEvent(1);
}

async function previous(session: Session): Promise<void> {
  const { cursor } = session.store.getState();
  const { beats, until } = sceneSequenceNow(session);
  if (session.stopEvents().stopBefore(cursor) > until) await session.stepToKeyEvent(-1);
  else session.seek(beats.findLast(({ frame }) => frame < cursor)?.frame ?? 0);
}

async function first(session: Session): Promise<void> {
  await session.runTo(presentedScenes(session)[0]?.frame ?? 0);
}

/** Goes to the last scene; in a run without scenes, to the latest step. */
async function last(session: Session): Promise<void> {
  if (replayStart(session) !== undefined) return runToLastScene(session);
  await runToScene(session, presentedScenes(session).at(-1)?.frame ?? session.store.getState().head);
}

function reset(session: Session, start: FrameNumber): Promise<void> {
  return session.runTo(start);
}

export const SCENES: SceneNavigator = {
  ready: presetScenesKnown,
  next: (session) => stopAtOwnScenes(session, 1, () => next(session)),
  previous: (session) => stopAtOwnScenes(session, -1, () => previous(session)),
  first,
  last,
  reset,
};
