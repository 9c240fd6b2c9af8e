/** Publishes the scenes of the open scenario: its bookmarks, or the scenes of its preset, which is played in the background. */

import { useLayoutEffect } from 'react';
import { isMoving, loadedPreset } from '#session';
import type { Point } from '#sim';
import { authoredUntil } from '#view/time';
import { useSession, useSessionState } from '../session-context.tsx';
import { isFirstVisit } from '../state/first-visit.ts';
import { followOwnScenes } from '../state/own-scenes.ts';
import { lastPresetFrame, roadNow, scenesNow, usePresetBeats } from '../state/preset-beats.ts';
import { notedScenes, setScenes } from '../state/scene.ts';
import { useHasAuthor, useShowScene, useStageScene } from '../state/stage-scene.ts';

export function SceneLoader() {
  const session = useSession();
  const { name, cluster } = useSessionState(() => session.scenario());
  const bookmarks = useSessionState((state) => state.bookmarks);
  usePresetBeats();
  const road = roadNow(session);
  const isSlide = useSessionState(({ slidePlace }) => slidePlace !== null);
  const { beats, tells } = isSlide ? road : scenesNow(session);
  // The step buttons also stop at a bookmark that is not a scene.
  const otherStops = road.beats.filter(({ frame }) => beats.every((beat) => beat.frame !== frame));
  const stops = [...beats, ...otherStops].sort((a, b) => a.frame - b.frame);
  const common = lastPresetFrame(session);
  const hasAuthor = useHasAuthor();
  const isCompared = useSessionState(({ versus }) => versus !== null);
  const isRecorded = cluster.logs !== undefined || cluster.code !== undefined;
  const tellsCommands = common !== undefined && !hasAuthor && !isCompared && !isRecorded && !(isSlide && bookmarks.length > 0);
  const ownAfter = tellsCommands ? authoredUntil(bookmarks, common) : undefined;
  const isChangedPreset = !hasAuthor && (common ?? Number.MAX_SAFE_INTEGER) < Number.MAX_SAFE_INTEGER;
  useLayoutEffect(() => followOwnScenes(session), [session]);
  const key = JSON.stringify([name, beats, otherStops, tells, ownAfter, isChangedPreset]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key holds all of them.
  useLayoutEffect(() => {
    setScenes(session, { scenes: beats, tells, ownAfter, isChangedPreset, openingView: loadedPreset(name)?.head().view });
    session.setPlay({ from: beats[0]?.frame ?? 0, scenes: stops });
  }, [session, key]);
  // A lesson tells and marks its own scenes.
  const isLesson = useStageScene((scene) => scene.isLesson);
  // The notes describe only one run of a comparison.
  const hasOwnNarration = useSessionState((state) => isFirstVisit(state) || state.versus !== null) || isLesson;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key holds the scenes.
  useLayoutEffect(() => {
    // A preset that the user has changed goes on with the user's commands.
    const isComplete = tells === Number.MAX_SAFE_INTEGER || (ownAfter === undefined && bookmarks.some(({ note }) => note));
    session.setPlay({ notedScenes: hasOwnNarration ? [] : notedScenes(beats, isComplete) });
  }, [session, key, hasOwnNarration]);
  const points = useSessionState((state) => (isMoving(state) ? undefined : beats.find(({ frame }) => frame === state.cursor)?.points));
  return !isLesson && points !== undefined ? <PointedParts points={points} /> : null;
}

/** Nodes and entries are marked by the step. This marks links and panels. */
function PointedParts({ points }: { readonly points: readonly Point[] }): null {
  useShowScene({ outlined: points.filter((point) => typeof point !== 'number') });
  return null;
}
