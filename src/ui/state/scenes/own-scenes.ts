/** The scenes that the user's commands make, and how they are counted together with those of the scenario. */

import type { Bookmark } from '#scenario';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { commandsText } from '#view/narrator/commands';
import { type CommandScenes, commandScenesOf } from '#view/narrator/range';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import type { StepCaption } from '../captions/captions.ts';
import { currentCatalogue } from '../language/language.ts';
import { fetchNarratorOnMove } from '../language/narrator.ts';
import { runState } from '../run-state.ts';
import { narratedRun } from '../steps/step.ts';
import { scenesOf, useScene } from './scene.ts';
import { sceneSourceOf, withCaptionHolds } from './scene-source.ts';

/** The furthest step that the user has seen since the commands last changed. The list keeps back the results of later scenes. */
export const reachedStep = runState({ step: 0 });

export function ownScenesOf(session: Session): CommandScenes | undefined {
  return commandScenesOf(narratedRun(session));
}

/** Returns the scenes that precede those of the user's commands. */
export function authoredScenesOf(session: Session): readonly Bookmark[] {
  const start = ownScenesOf(session)?.all()[0]?.start ?? Number.POSITIVE_INFINITY;
  return scenesOf(session).scenes.filter(({ frame }) => frame < start);
}

/** Returns the step just before the user's first command; undefined if there is none. */
export function replayStart(session: Session): FrameNumber | undefined {
  const first = ownScenesOf(session)?.all()[0];
  return first && first.start - 1;
}

/** True if the run has a command after `step` that gets a scene. This is known before the steps up to that command are computed. */
export function hasCommandsAfter(session: Session, step: FrameNumber): boolean {
  const { ownAfter } = scenesOf(session);
  return ownAfter !== undefined && session.scenario().acts.some(({ after }) => after >= Math.max(step, ownAfter));
}

export function useOwnSceneCount(): number {
  const session = useSession();
  // The count also changes when the scenario's scenes arrive.
  useScene(0);
  return useSessionState(() => ownScenesOf(session)?.all().length ?? 0);
}

interface ScenePlace {
  /** From 1; 0 if the step belongs to no scene. */
  readonly place: number;
  readonly of: number;
  /** Undefined in a scene of the scenario. */
  readonly commands: string | undefined;
}

export function useScenePlace(step: FrameNumber): ScenePlace {
  const session = useSession();
  const text = useText();
  const { place } = useScene(step);
  const authored = authoredScenesOf(session).length;
  const of = authored + useOwnSceneCount();
  const own = ownScenesOf(session)?.at(step);
  if (own === undefined) return { place, of, commands: undefined };
  return { place: authored + own.position + 1, of, commands: commandsText(narratedRun(session), own.commands, text) };
}

/** Gives playback the scenes, fetches their narrator, and keeps `reachedStep` up to date. Returns a function that stops following. */
export function followOwnScenes(session: Session): () => void {
  const ofCommands = sceneSourceOf(() => narratedRun(session), currentCatalogue);
  const laterCaptions = (): readonly StepCaption[] => {
    const { captions, lastDescribedFrame } = scenesOf(session);
    return captions.filter(({ frame }) => frame > lastDescribedFrame);
  };
  session.setPlay({ sceneSource: withCaptionHolds(ofCommands, laterCaptions) });
  let scenario = session.scenario();
  const follow = (): void => {
    const earlier = scenario === session.scenario() ? reachedStep.get(session).step : 0;
    scenario = session.scenario();
    reachedStep.set(session, { step: Math.max(earlier, session.store.getState().cursor) });
  };
  follow();
  const stops = [session.store.subscribe(follow), fetchNarratorOnMove(session)];
  return () => {
    for (const stop of stops) stop();
  };
}
