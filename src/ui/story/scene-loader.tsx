/** Publishes the scenes of the open scenario: its bookmarks, or the scenes of its preset, which is played in the background. */
import { useLayoutEffect } from 'react';
import { loadedPreset } from '#session';
import { useSession, useSessionState } from '../session-context.tsx';
import { setScenes } from '../state/scene.ts';
import { roadNow, usePresetBeats } from './preset-beats.ts';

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
    session.setPlay({ from: beats[0]?.frame ?? 0 });
  }, [session, key]);
  return null;
}
