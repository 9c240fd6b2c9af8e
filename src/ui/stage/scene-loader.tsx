/** Publishes the scenes of the open scenario: its bookmarks, or the scenes of its preset, which is played in the background. */

import { useLayoutEffect } from 'react';
import { isMoving, loadedPreset } from '#session';
import type { Point } from '#sim';
import { useSession, useSessionState } from '../session-context.tsx';
import { isFirstVisit } from '../state/first-visit.ts';
import { roadNow, usePresetBeats } from '../state/preset-beats.ts';
import { notedScenes, setScenes } from '../state/scene.ts';
import { useShowScene, useStageScene } from '../state/stage-scene.ts';

export function SceneLoader() {
  const session = useSession();
  const { name } = useSessionState(() => session.scenario());
  useSessionState((state) => state.bookmarks);
  usePresetBeats();
  const { beats, tells } = roadNow(session);
  const key = JSON.stringify([name, beats, tells]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key holds all of them.
  useLayoutEffect(() => {
    setScenes(session, { scenes: beats, tells, openingView: loadedPreset(name)?.head().view });
    session.setPlay({ from: beats[0]?.frame ?? 0, scenes: beats });
  }, [session, key]);
  // A lesson tells and marks its own scenes.
  const isLesson = useStageScene((scene) => scene.isLesson);
  // The notes describe only one run of a comparison.
  const hasOwnNarration = useSessionState((state) => isFirstVisit(state) || state.versus !== null) || isLesson;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key holds the scenes.
  useLayoutEffect(() => {
    session.setPlay({ notedScenes: hasOwnNarration ? [] : notedScenes(beats) });
  }, [session, key, hasOwnNarration]);
  const points = useSessionState((state) => (isMoving(state) ? undefined : beats.find(({ frame }) => frame === state.cursor)?.points));
  return !isLesson && points !== undefined ? <PointedParts points={points} /> : null;
}

/** Nodes and entries are marked by the step. This marks links and panels. */
function PointedParts({ points }: { readonly points: readonly Point[] }): null {
  useShowScene({ outlined: points.filter((point) => typeof point !== 'number') });
  return null;
}
