/** The state of a comparison that the rest of the page reads. The folder `compare` has the feature, and loads when one opens. */

import { createContext, useContext } from 'react';
import type { Index, NodeId } from '#raft';
import type { ComparedRuns, Comparison, Session } from '#session';
import type { Flight, FrameNumber, MessageId, Side } from '#sim';
import type { StoryPicture } from '#view/compare';
import type { Mark, NarratedRun } from '#view/step';
import { sessionState } from './run-state.ts';
import { stageScene, useIsAsking } from './stage-scene.ts';

export interface OpenComparison extends ComparedRuns {
  readonly comparison: Comparison;
}

/** `open` is set for the first run's session once both runs can be drawn. */
export const comparisonState = sessionState<{ readonly open: OpenComparison | undefined }>({ open: undefined });

export function useComparison(): OpenComparison | undefined {
  return comparisonState.useValue().open;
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

/** The drawing options of one side of a comparison. The marks are set only while it is paused. */
export interface SideMarks {
  readonly open: OpenComparison;
  readonly side: Side;
  /** The side's cursor; undefined during playback. */
  readonly cursor: FrameNumber | undefined;
  /** Set if the comparison tells the story of a rule. */
  readonly picture: StoryPicture | undefined;
  /** The sentences describe a state, so the names of passing messages would distract. */
  readonly isAboutState: boolean;
  /** A rule's story has not reached its decision, and must not give it away. */
  readonly isBeforeDecision: boolean;
  /** The message that a story's question is about. */
  readonly askedMessage?: MessageId | undefined;
  /** In a story's scene, only the messages that pass this test are drawn. */
  readonly showsMessage?: ((flight: Flight) => boolean) | undefined;
  /** Both runs show the harm or their outcomes. */
  readonly isAtResult: boolean;
  /** The step whose transient marks are drawn; 0 for none. */
  readonly step: FrameNumber;
  /** The node that is marked in both runs; 0 for none. */
  readonly node: NodeId;
  /** The indexes that the harm or a rule's scene names. Elsewhere the steps decide. */
  readonly namedIndexes: readonly Index[] | undefined;
  /** At the harm and in the scenes of a rule, returns the marks to draw in place of the step's. */
  readonly chooseMarks: ((marks: readonly Mark[]) => readonly Mark[]) | undefined;
}

export const SideContext = createContext<SideMarks | undefined>(undefined);

/** Returns true while the question of a lesson or a story is open, so that the picture must not show what follows. */
export function useHidesAnswer(): boolean {
  const side = useContext(SideContext);
  return useIsAsking() || side?.isBeforeDecision === true;
}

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
