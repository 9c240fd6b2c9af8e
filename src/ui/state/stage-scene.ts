/**
 * The scene is everything that a host tells its stage. The stage reads neither the route nor the open lesson, so a page can hold
 * several stages with different scenes. The scene belongs to a session, because that session's narration and actions follow it too.
 */
import { type ReactNode, useLayoutEffect, useState } from 'react';
import type { NodeId } from '#raft';
import type { LessonStep, StageView } from '#scenario';
import type { Session } from '#session';
import type { Command, Point } from '#sim';
import type { Scene } from '#view/step';
import { useSession } from './context/use-session.ts';
import { sessionState } from './run-state.ts';

export interface SlideLayout {
  /** Shows the leader's nextIndex, matchIndex and progress states, and the consistency check. */
  readonly showsProgress: boolean;
  /** The logs take the larger share of the stage. */
  readonly hasLargeLogs: boolean;
}

/** Returns whether a challenge allows a command. */
export type ChallengeRule = (command: Command) => boolean;

export interface StageScene {
  /** Replaces the scenario's view. The user can still choose another. */
  readonly view: StageView | undefined;
  /** The small step that the view Inside a node shows. */
  readonly inside: LessonStep['inside'];
  /** What the host's text is about. It replaces the scenario's own scenes. */
  readonly subject: Scene | undefined;
  /** The nodes, links, logs and panel that have an outline. */
  readonly outlined: readonly Point[];
  /** The node that the learner has guessed. */
  readonly guess: NodeId | undefined;
  /** The concepts that have not been introduced yet. */
  readonly hidden: readonly string[];
  /** A question is open. Until it is answered, the picture does not show what follows from the current state. */
  readonly isAsking: boolean;
  /** The open question is a node's decision, whose board replaces the stage and the panels. */
  readonly isDeciding: boolean;
  /** A slide without a run hides the stage, so the user cannot act on the run. */
  readonly isHidden: boolean;
  /** The density. With a slide's layout, the stage shows only what an audience needs. */
  readonly slide: SlideLayout | undefined;
  /** Some scene of the lesson is about the logs, so they take the larger share in all of them. */
  readonly hasLargeLogs: boolean;
  /** The run belongs to a lesson or a challenge, so it never has More detail. */
  readonly isLesson: boolean;
  /** An author's text leads through the run. */
  readonly isGuided: boolean;
  /** False in rounds of decisions and in graded questions. */
  readonly takesCommands: boolean;
  readonly challengeRule: ChallengeRule | null;
  /** Whether given logs can be edited. An edit drops the run's commands and scenes, except in a draft. */
  readonly logsEditor: 'none' | 'run' | 'draft';
}

const PLAIN_SCENE: StageScene = {
  view: undefined,
  inside: undefined,
  subject: undefined,
  outlined: [],
  guess: undefined,
  hidden: [],
  isAsking: false,
  isDeciding: false,
  isHidden: false,
  slide: undefined,
  hasLargeLogs: false,
  isLesson: false,
  isGuided: false,
  takesCommands: true,
  challengeRule: null,
  logsEditor: 'none',
};

export const stageScene = sessionState<StageScene>(PLAIN_SCENE);

/**
 * Returns the scene of the surrounding session, or the selected part of it.
 *
 * @example
 * const { hidden, isAsking } = useStageScene();
 */
export const useStageScene = stageScene.useValue;

export function useIsAsking(): boolean {
  return useStageScene(({ isAsking }) => isAsking);
}

export function useHidesLogs(): boolean {
  return useStageScene(({ hidden }) => hidden.includes('logs'));
}

/** Null outside a challenge. Controls use it to leave out the commands that the challenge forbids. */
export function useChallengeRule(): ChallengeRule | null {
  return useStageScene(({ challengeRule }) => challengeRule);
}

/** Gives the stage these fields of its scene while the caller is mounted. Two callers must not give the same field at once. */
export function useShowScene(scene: Partial<StageScene>): void {
  const session = useSession();
  // biome-ignore lint/correctness/useExhaustiveDependencies: scenes are compared by their content.
  useLayoutEffect(() => {
    const fields = Object.keys(scene) as (keyof StageScene)[];
    stageScene.set(session, scene);
    return () => stageScene.set(session, Object.fromEntries(fields.map((field) => [field, PLAIN_SCENE[field]])));
  }, [session, JSON.stringify(scene), scene.challengeRule]);
}

/** Renders its children once the scene is set, so that a stage among them is never laid out without it. */
export function WithScene({ scene, children }: { readonly scene: Partial<StageScene>; readonly children: ReactNode }): ReactNode {
  const [isSet, setIsSet] = useState(false);
  useShowScene(scene);
  useLayoutEffect(() => setIsSet(true), []);
  return isSet ? children : null;
}

/** Makes a second session follow the scene of the first, except for the fields that describe only the first run. */
export function shareScene(first: Session, second: Session): void {
  const copy = (): void => {
    const { view: _view, subject: _subject, inside: _inside, guess: _guess, outlined, ...shared } = stageScene.get(first);
    stageScene.set(second, { ...shared, outlined: outlined.filter((point) => point === 'log') });
  };
  copy();
  stageScene.subscribe(first, copy);
}

/** Returns the attributes by which style sheets follow the scene. They belong on the element around the stage. */
export function useSceneAttributes(): Readonly<Record<`data-${string}`, string | undefined>> {
  const { hidden, outlined, isLesson } = useStageScene();
  const outlinedPart = outlinedPanel(outlined) !== undefined ? 'panel' : outlined.find((point) => point === 'log');
  return { 'data-hide': hidden.join(' ') || undefined, 'data-outlined': outlinedPart, 'data-in-lesson': isLesson ? '' : undefined };
}

export function outlinedPanel(outlined: readonly Point[]): Extract<Point, { panel: unknown }>['panel'] | undefined {
  return outlined.filter((point) => typeof point === 'object').findLast((point) => 'panel' in point)?.panel;
}
