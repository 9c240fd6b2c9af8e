/** Turns a position in a lesson into the scene of the stage. */

import { useEffect, useRef } from 'react';
import { type CourseRun, formatView, type LessonStep } from '#scenario';
import type { Scene } from '#view/step';
import { SET_UP_QUESTIONS } from '#view/text';
import { useKeepsLogsHidden } from '../../playback/free-play/show-logs.tsx';
import { useSession } from '../../session-context.tsx';
import { endViewChoice } from '../../stage/follow-scenes.ts';
import { useIsFreePlay } from '../../state/commands/free-play.ts';
import { pointAtLogs, type StageScene, useShowScene } from '../../state/stage-scene.ts';

interface ShownStep {
  /** Undefined at the end of a lesson, which keeps the view of its last step. */
  readonly step: Partial<LessonStep> | undefined;
  /** All scenes of the run. The logs show the entries that were lost since the previous one. */
  readonly scenes: readonly Pick<Scene, 'frame' | 'points'>[];
  /** The run is on its way to the next step. */
  readonly isMoving?: boolean;
  /** The step's question can be answered on the stage. */
  readonly isAsked?: boolean | undefined;
}

/** True if a scene is a set-up, which asks the class what will happen. The stage must then not forecast it. */
export function isPrediction(step: Partial<LessonStep> | undefined): boolean {
  return SET_UP_QUESTIONS.some((question) => step?.note?.endsWith(question));
}

type StepScene = Pick<StageScene, 'view' | 'inside' | 'subject' | 'isGuided' | 'needsLogs'>;

/**
 * Returns the view and the subject of a step. It also shows the step's region, and ends the user's choice of view when the lesson's changes.
 * A step inside a node shows that node, except while the run moves on and while a question is answered by clicking a node.
 */
export function useStepScene({ step, scenes, isMoving, isAsked }: ShownStep): StepScene {
  const session = useSession();
  const { frame, points, region } = step ?? {};
  useEffect(() => {
    if (frame === undefined) return undefined;
    session.chooseRegion(region ?? 1);
    return () => session.chooseRegion(null);
  }, [session, frame, region]);

  const asksForNode = isAsked && step?.question?.choices.some(({ node }) => node !== 0);
  const inside = isMoving || asksForNode ? undefined : step?.inside;
  const stepView = inside === undefined ? step?.view : ({ name: 'inside', target: inside.node } as const);
  const previous = useRef<Pick<StageScene, 'view'>>(undefined);
  const view = step === undefined ? previous.current?.view : stepView;
  useEffect(() => {
    if (step === undefined) return;
    const [from, to] = [previous.current?.view, view].map((each) => each && formatView(each));
    if (previous.current !== undefined && from !== to) endViewChoice(session);
    previous.current = { view };
  });

  const since = scenes.findLast((scene) => scene.frame < (frame ?? 0))?.frame;
  const subject = frame === undefined ? undefined : { frame, name: '', points, since };
  return { view, inside, subject, isGuided: true, needsLogs: pointAtLogs(scenes) };
}

/** A position in a lesson. `step` is undefined before the first step and at the end. */
interface LessonPosition {
  readonly run: CourseRun;
  readonly step: LessonStep | undefined;
  readonly isEnd: boolean;
  /** The step's question is open. */
  readonly isAsked: boolean;
}

/** Makes the stage follow a lesson that a feature drives: it shows the step's view, and hides what the lesson or its question holds back. */
export function useLessonOnStage(position: LessonPosition | undefined): void {
  const isFreePlay = useIsFreePlay();
  const hidden = position?.run.file.course.hide ?? [];
  const keepsLogsHidden = useKeepsLogsHidden();
  const scenes = position?.run.steps ?? [];
  const step = position?.step ?? (position?.isEnd ? undefined : scenes[0]);
  useShowScene({
    ...useStepScene({ step: isFreePlay ? {} : step, scenes, isAsked: position?.isAsked }),
    // Free play shows everything but hidden logs, whose appearance would move the ring.
    hidden: isFreePlay ? hidden.filter((name) => name === 'logs' && keepsLogsHidden) : hidden,
    isAsking: !isFreePlay && (position?.step?.question !== undefined || isPrediction(position?.step)),
  });
}
