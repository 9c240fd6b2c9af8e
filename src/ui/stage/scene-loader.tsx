/** Publishes the scenes of the open scenario: its bookmarks, or the scenes of its preset, which is played in the background. */

import { useLayoutEffect } from 'react';
import { loadedPreset } from '#session';
import type { Point } from '#sim';
import { useSession, useSessionState } from '../session-context.tsx';
import { roadNow, usePresetBeats } from '../state/preset-beats.ts';
import { setScenes } from '../state/scene.ts';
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
  const points = useSessionState(({ cursor, playing }) => (playing ? undefined : beats.find(({ frame }) => frame === cursor)?.points));
  // A lesson marks its own scenes.
  const isLesson = useStageScene((scene) => scene.isLesson);
  return !isLesson && points !== undefined ? <PointedParts points={points} /> : null;
}

/** Nodes and entries are marked by the step. This marks links and panels. */
function PointedParts({ points }: { readonly points: readonly Point[] }): null {
  useShowScene({ outlined: points.filter((point) => typeof point !== 'number') });
  return null;
}
