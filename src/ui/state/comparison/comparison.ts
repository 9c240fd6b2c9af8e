/** The state of a comparison that the rest of the page reads. The folder `compare` has the feature, and loads when one opens. */

import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { isRuleName } from '#scenario';
import type { ComparedRuns, Comparison, Session } from '#session';
import type { FrameNumber, Side } from '#sim';
import type { NarratedRun } from '#view/step';
import { useSession } from '../context/use-session.ts';
import { sessionState } from '../run-state.ts';
import { stageScene, useStageScene } from '../stage-scene.ts';

export interface OpenComparison extends ComparedRuns {
  readonly comparison: Comparison;
}

/** `open` is set for the first run's session once both runs can be drawn. */
export const comparisonState = sessionState<{ readonly open: OpenComparison | undefined }>({ open: undefined });

/** `side` is the run that the stage shows while it has room for only one, which `isAlone` says. */
export const shownSide = sessionState<{ readonly side: Side; readonly isAlone: boolean }>({ side: 1, isAlone: false });

export function useComparison(): OpenComparison | undefined {
  return comparisonState.useValue().open;
}

/** True until a rule's story can be drawn. Its first run is open earlier, but must not be shown: it would give the answer away. */
export function useIsStoryLoading(): boolean {
  const isWanted = useStore(useSession().store, ({ name, versus }) => versus !== null && isRuleName(name));
  const isLesson = useStageScene((scene) => scene.isLesson);
  return useComparison() === undefined && isWanted && !isLesson;
}

/** Returns the session's comparison if it tells the story of a rule. */
export function storyOf(session: Session): OpenComparison | undefined {
  const { open } = comparisonState.get(session);
  return open?.story === undefined ? undefined : open;
}

/** Returns true while a rule's story has not reached its decision, which the rule's title would give away. */
export function isBeforeDecision({ story, comparison }: OpenComparison): boolean {
  // A lesson that a user has made from a rule describes both runs in its own words.
  if (stageScene.get(comparison.sessions[0]).isLesson) return false;
  const question = story?.find(({ kind }) => kind === 'question');
  return question !== undefined && comparison.sessions.every((session, side) => cursorOf(session) <= question.frames[side as Side]);
}

/** Returns the session of the second run, if this session's run is being compared. */
export function secondSessionOf(session: Session): Session | undefined {
  return comparisonState.get(session).open?.comparison.sessions[1];
}

interface ComparedSide {
  readonly open: OpenComparison;
  readonly side: Side;
}

/** Set within the picture of one side. What that side draws is in its session's `StageScene`. */
export const SideContext = createContext<ComparedSide | undefined>(undefined);

/** In a comparison, each side is the landmark, so its parts are only groups. */
export function usePartRole(): 'group' | undefined {
  return useContext(SideContext) === undefined ? undefined : 'group';
}

/** `element` is set while a session's stage is one of two on the page. */
export const stageRoot = sessionState<{ readonly element: HTMLElement | null }>({ element: null });

/** Returns the part of the page in which to look for the session's marks. */
export function stageOf(session: Session): ParentNode {
  return stageRoot.get(session).element ?? document;
}

const plainRuns = new WeakMap<Session, NarratedRun>();

/** Returns the session's run without its scenes, as the summaries of a comparison read it. */
export function runWithoutScenes(session: Session): NarratedRun {
  const { frame, keyEvents, moments, setup } = session;
  const run = plainRuns.get(session) ?? {
    frame: frame.bind(session),
    keyEvents: keyEvents.bind(session),
    moments: moments.bind(session),
    setup: setup.bind(session),
  };
  plainRuns.set(session, run);
  return run;
}

export function cursorOf(session: Session): FrameNumber {
  return session.store.getState().cursor;
}
