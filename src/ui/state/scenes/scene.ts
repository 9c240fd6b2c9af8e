/** The scenes of the open scenario, as far as they are known. */

import { useCallback, useSyncExternalStore } from 'react';
import type { Bookmark, StageView } from '#scenario';
import type { NotedScene, Session } from '#session';
import type { FrameNumber } from '#sim';
import { lettersOf } from '#view/drawing';
import type { StepCaption } from '../captions/captions.ts';
import { sessionState } from '../run-state.ts';
import { stageScene, useStageScene } from '../stage-scene.ts';

export interface Scenes {
  readonly scenes: readonly Bookmark[];
  /** The user's own words for single steps, which need not be scenes. */
  readonly captions: readonly StepCaption[];
  /** The last frame that the scenes describe. After it the user's commands have changed the run. */
  readonly lastDescribedFrame: FrameNumber;
  /** The commands after this frame get scenes of their own. It is undefined where none do, as in a lesson. */
  readonly ownAfter: FrameNumber | undefined;
  /** The run has the name of a built-in scenario, but differs from it. */
  readonly isChangedPreset: boolean;
  /** The view in the head of the preset's file. */
  readonly openingView: StageView | undefined;
}

const store = sessionState<Scenes>({
  scenes: [],
  captions: [],
  lastDescribedFrame: -1,
  ownAfter: undefined,
  isChangedPreset: false,
  openingView: undefined,
});

export function useScenes(): Scenes {
  // The host's subject replaces these scenes, so whatever follows them must render again when it changes.
  useStageScene(({ subject }) => subject);
  return store.useValue();
}

export function setScenes(session: Session, scenes: Partial<Scenes>): void {
  store.set(session, scenes);
}

export function scenesOf(session: Session): Scenes {
  return store.get(session);
}

/** Returns a function that unsubscribes. */
export function onScenesChange(session: Session, listener: () => void): () => void {
  const stops = [store.subscribe(session, listener), stageScene.subscribe(session, listener)];
  return () => {
    for (const stop of stops) stop();
  };
}

/** Follows a value that depends on a session's state or its scenes. The session may be the other one of a comparison. */
export function useRunFact<Fact>(session: Session, read: (session: Session) => Fact): Fact {
  const subscribe = useCallback(
    (listener: () => void) => {
      const stops = [session.store.subscribe(listener), onScenesChange(session, listener)];
      return () => {
        for (const stop of stops) stop();
      };
    },
    [session],
  );
  return useSyncExternalStore(subscribe, () => read(session));
}

/** Returns the view of the last scene that names one. Before the first scene, its view applies. */
export function sceneViewAt(session: Session, frame: FrameNumber): StageView | undefined {
  const { scenes, openingView } = store.get(session);
  return scenes.findLast((scene, i) => (i === 0 || scene.frame <= frame) && scene.view !== undefined)?.view ?? openingView;
}

interface ScenePosition {
  readonly scene: Bookmark | undefined;
  /** From 1; 0 before the first scene. */
  readonly place: number;
  readonly next: Bookmark | undefined;
}

/** Returns the scene that a frame belongs to, and the one after it. */
export function useScene(frame: FrameNumber): ScenePosition {
  const { scenes, lastDescribedFrame } = store.useValue();
  if (frame > lastDescribedFrame) return { scene: undefined, place: 0, next: undefined };
  const place = scenes.findLastIndex((scene) => scene.frame <= frame) + 1;
  return { scene: scenes[place - 1], place, next: scenes[place] };
}

/** `pending` resolves when the scenes of the open preset are known. */
export const sceneLoading = sessionState<{ readonly pending: Promise<void> | undefined }>({ pending: undefined });

/** Returns the scenes at which Auto speed holds, with the lengths of their texts. `isComplete`: the last of them ends the story. */
export function notedScenes(scenes: readonly Bookmark[], isComplete: boolean): readonly NotedScene[] {
  const noted = scenes.filter(({ note }) => note);
  return noted.map(({ frame, name, note }) => ({
    frame,
    letters: lettersOf(name + note),
    isConclusion: isComplete && frame === noted.at(-1)?.frame,
  }));
}
