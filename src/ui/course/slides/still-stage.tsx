/** The stage at one scene, in a session of its own, for a handout or the speaker window. */

import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import {
  type CourseRun,
  type Decision,
  decisionWords,
  FIGURE_VIEWS,
  type LessonStep,
  type Place,
  restOf,
  type Scenario,
  situationText,
} from '#scenario';
import { openEmbeddedSession, type Session } from '#session';
import type { FrameNumber, Point, Side } from '#sim';
import { pictureText } from '#view/text-view';
import { ComparedStage, ComparisonLoader } from '../../compare/comparison-parts.tsx';
import { lazy } from '../../controls/loading/lazy.ts';
import { useView } from '../../current-view.ts';
import { useDrawn } from '../../files/take.tsx';
import { features } from '../../installed-features.ts';
import type { Picture } from '../../pictures/picture.ts';
import { stagePicture } from '../../pictures/stage-picture.ts';
import { pictureStamp } from '../../pictures/stamp.ts';
import { SessionContext, useFrame, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { loadPictureParts } from '../../stage/picture-parts.ts';
import { useDiagramDrawing } from '../../stage/space-time/use-drawing.ts';
import { Stage } from '../../stage/stage.tsx';
import { useChartLines } from '../../stage/status/status-strip.tsx';
import { useComparison } from '../../state/comparison/comparison.ts';
import { type SlideLayout, type StageScene, stageScene, WithScene } from '../../state/stage-scene.ts';
import { useMarkFilter, useStep } from '../../state/steps/step.ts';
import { DecisionPicture } from '../decision/board.tsx';
import { isPrediction, useStepScene } from '../lesson/lesson-scene.ts';
import { slideLayoutOf } from './slide-layout.ts';
import styles from './slides.module.css';

const HarmSide = lazy(async () => (await import('./pictures/harm-side.tsx')).HarmSide);

export interface Still {
  readonly scenario: Scenario;
  /** The file's comparison. */
  readonly versus?: string | undefined;
  /** The marks of the second run of a comparison. The scene itself describes only the first run. */
  readonly secondPoints?: readonly Point[] | undefined;
  /** The comparison is the pair of a rule, and the still shows only this run at the harm. */
  readonly sideAtHarm?: Side | undefined;
  readonly frame: FrameNumber;
  readonly step: Partial<LessonStep>;
  /** All scenes of the run. */
  readonly scenes: readonly { readonly frame: FrameNumber }[];
  /** The details that the lesson has not explained yet. */
  readonly hidden: readonly string[];
  readonly layout: SlideLayout;
  /** Replaces the stage: the question is open, or its scene has nothing else to show. */
  readonly decision?: Decision | undefined;
}

export function lessonStill({ scenario, steps, file }: CourseRun, place: Place): Still {
  const step = steps[place.step] ?? (steps.at(-1) as LessonStep);
  const decision = place.hasActed || !(step.name || step.note) ? step.question?.decision : undefined;
  return {
    scenario,
    versus: file.versus,
    decision,
    frame: restOf(steps, place),
    step,
    scenes: steps,
    hidden: file.course.hide ?? [],
    layout: slideLayoutOf(steps, step),
  };
}

interface StillStageProps {
  readonly still: Still;
  /**
   * Receives the picture and its text alternative once the stage is drawn. The picture is undefined if it cannot be drawn.
   * `versusStep` is the step of a second run, if a link to the picture must name it.
   */
  readonly onPicture?: ((picture: Picture | undefined, description: string, versusStep?: FrameNumber) => void) | undefined;
}

const NO_ADDRESS = { read: () => '', write: () => {}, push: () => {}, onChange: () => () => {} };

type Opening = Pick<Still, 'scenario' | 'frame' | 'versus'>;

/** Opens a run in a new session. Undefined until it is open. */
export function useOwnSession(opening: Opening | undefined): Session | undefined {
  const [opened, setOpened] = useState<{ readonly opening: Opening; readonly session: Session }>();
  useEffect(() => {
    if (opening === undefined) return undefined;
    const session = openEmbeddedSession(features().loadProgram, NO_ADDRESS);
    let isWanted = true;
    void session
      .openScenario(opening.scenario, opening.frame, { addsBrowserEntry: false, versus: opening.versus })
      .then(() => loadPictureParts(opening.scenario))
      .then(() => isWanted && setOpened({ opening, session }));
    return () => {
      isWanted = false;
      // The state outlasts this effect if a rule covers the screen.
      setOpened(undefined);
      session.dispose();
    };
  }, [opening]);
  return opened?.opening === opening ? opened?.session : undefined;
}

/** Returns the scene of a still. `hidesAnswer` applies if it has a question. */
export function useStillScene({ step, scenes, hidden, layout, secondPoints }: Still, hidesAnswer: boolean): Partial<StageScene> {
  usePointsIn(useComparison()?.comparison.sessions[1], secondPoints);
  const isAsking = hidesAnswer && (step.question !== undefined || isPrediction(step));
  return { ...useStepScene({ step, scenes }), hidden, isAsking, slide: layout, isLesson: true, isWatched: true };
}

export function StillStage({ still, onPicture }: StillStageProps): ReactNode {
  const session = useOwnSession(still);
  if (session === undefined) return <div className={styles.still} />;
  return (
    <SessionContext value={session}>
      <Scene still={still} onPicture={onPicture} />
    </SessionContext>
  );
}

/** Pixels; about the width of a slide's stage. */
const DIAGRAM_WIDTH = 800;

function Scene({ still, onPicture }: StillStageProps): ReactNode {
  const { scenario, frame, hidden, decision, sideAtHarm } = still;
  const text = useText();
  const box = useRef<HTMLDivElement>(null);
  // At the harm, an outline around a row would cross the lost entry above it.
  const scene = useStillScene(sideAtHarm === undefined ? still : { ...still, secondPoints: undefined }, true);
  const comparison = useComparison();
  const isOpening = useSessionState(({ versus }) => versus !== null) && comparison === undefined;
  const versusStep = useSessionState((state) => state.versusStep ?? undefined);
  const stageText = usePictureText(!hidden.includes('logs'));

  const description = decision ? situationText(decisionWords(text.language), decision) : stageText;
  const isSpaceTime = useView().name === 'space-time';
  const isDiagram = isSpaceTime && decision === undefined;
  const draw = useDiagramDrawing();
  const drawn = useDrawn();
  // On the stage the diagram may be scrolled, and has no key.
  const take = useEffectEvent(() =>
    isDiagram
      ? drawn(draw(undefined, frame, DIAGRAM_WIDTH))
      : stagePicture(text.screen.stage.label, pictureStamp(text, scenario.cluster), box.current ?? document),
  );
  useEffect(() => {
    if (onPicture === undefined || box.current === null || isOpening) return undefined;
    return whenDrawn(box.current, (isDrawn) => onPicture(isDrawn ? take() : undefined, figureText(box.current) + description, versusStep));
  }, [onPicture, description, isOpening, versusStep]);
  const wholeStage = comparison === undefined ? <Stage /> : <ComparedStage open={comparison} />;
  const stage = sideAtHarm === undefined ? wholeStage : comparison && <HarmSide open={comparison} side={sideAtHarm} />;
  return (
    <div ref={box} className={styles.still} data-compared={comparison !== undefined} inert>
      <WithScene scene={scene}>{decision ? <DecisionPicture situation={decision} /> : stage}</WithScene>
      <ComparisonLoader />
    </div>
  );
}

/** Makes the step that a session shows a scene with these points. */
function usePointsIn(session: Session | undefined, points: readonly Point[] | undefined): void {
  useEffect(() => {
    if (session === undefined || points === undefined) return undefined;
    const point = (frame: FrameNumber): void => stageScene.set(session, { subject: { frame, name: '', points } });
    point(session.store.getState().cursor);
    return session.store.subscribe(({ cursor }, before) => cursor !== before.cursor && point(cursor));
  }, [session, points]);
}

/** A figure of the paper describes itself, or consists of text. Any other view adds nothing. */
function figureText(stage: HTMLElement | null): string {
  const figure = stage?.querySelector<HTMLElement>(FIGURE_VIEWS.map((name) => `[data-view="${name}"] [data-part="main-view"]`).join());
  return figure ? `${figure.querySelector('div[role="img"]')?.getAttribute('aria-label') ?? figure.innerText}\n` : '';
}

export function usePictureText(withLogs: boolean): string {
  const [frame, step, setup, text] = [useFrame(), useStep(), useSetup(), useText()];
  const marks = useMarkFilter()(step.marks);
  const steady = useChartLines(frame.number);
  return pictureText({ frame, step: { ...step, marks }, steady, upcoming: undefined, now: frame.time, setup, text }, withLogs);
}

/** Animation frames without a change after which the stage counts as drawn, and the most that its parts may take to load. */
const FRAMES = { unchanged: 4, limit: 1_800 };

const LOADING = '[data-part="main-view"]:empty, section > [data-side] > :first-child:empty';

/** Waits until the views have loaded and measured themselves. Returns a function that cancels the wait. */
function whenDrawn(stage: HTMLElement, done: (isDrawn: boolean) => void): () => void {
  let [markup, unchanged, waited] = ['', 0, 0];
  const check = (): void => {
    const isLoading = document.fonts.status === 'loading' || stage.childElementCount === 0 || stage.querySelector(LOADING) !== null;
    unchanged = !isLoading && stage.innerHTML === markup ? unchanged + 1 : 0;
    markup = stage.innerHTML;
    if (unchanged >= FRAMES.unchanged || ++waited > FRAMES.limit) done(!isLoading);
    else request = requestAnimationFrame(check);
  };
  let request = requestAnimationFrame(check);
  return () => cancelAnimationFrame(request);
}
