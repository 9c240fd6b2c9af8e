/** A lesson that is presented: which stop of it the hall sees, and the ways to the others. The run is the lesson's own, whatever has been done to it. */
import { useEffect, useRef } from 'react';
import { create } from 'zustand';
import {
  answersOf,
  type CourseId,
  type CourseRun,
  type HallAnswer,
  type LessonStep,
  type Place,
  type Question,
  readScenarioFile,
  restOf,
  stopsOf,
} from '#scenario';
import { lastCommonFrame, type Session } from '#session';
import {
  type OpenLesson,
  openLesson,
  openLessonRun,
  playTo,
  reach,
  stepReached,
  useCourseRun,
  useLesson,
  useLessonPace,
} from '#ui/kit/lesson.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import type { Road } from './show.ts';

/** Before the first stop: the hall sees how to vote. */
const COVER = -1;

interface State {
  readonly run: CourseRun | undefined;
  /** Of its stops. */
  readonly at: number;
}

const store = create<State>(() => ({ run: undefined, at: COVER }));

/** A lesson whose steps can be presented; of a challenge the run is. */
export function usePresentedLesson(): CourseId | null {
  const { open } = useLesson();
  return open?.kind === 'challenges' ? null : open;
}

/** Whether the audience votes in this lesson. All built-in lessons ask questions; a scenario in a lecture does not. */
export function asksQuestions({ source }: CourseId): boolean {
  if (source === undefined) return true;
  const read = readScenarioFile(source);
  return read.ok && read.file.steps.some(({ action }) => action.type === 'ask');
}

/** Takes the lesson that is open to the hall: from where it was left, or with how to vote. */
export function useHall(): void {
  const session = useSession();
  const { run } = useCourseRun(usePresentedLesson());
  const isFirst = useRef(true);
  useLessonPace();
  useEffect(() => {
    if (run === undefined) return undefined;
    const at = isFirst.current ? startOf(run) : 0;
    isFirst.current = false;
    let isWanted = true;
    void session
      .idle()
      .then(() => (isWanted ? openLessonRun(session, run.scenario, restAt(run, at)) : undefined))
      .then(() => isWanted && store.setState({ run, at }));
    return () => {
      isWanted = false;
      store.setState({ run: undefined });
    };
  }, [session, run]);
}

function startOf({ of, steps }: CourseRun): number {
  const step = stepReached(of);
  return step === 0 && asksQuestions(of) ? COVER : stopsOf(steps).findIndex((stop) => stop.step === step);
}

export interface HallScene {
  readonly run: CourseRun;
  /** Undefined before the first stop and after the last. */
  readonly step: LessonStep | undefined;
  readonly isEnd: boolean;
  /** What the hall is asked, or has just been. */
  readonly question: Question | undefined;
  readonly isAsked: boolean;
  readonly answers: readonly HallAnswer[];
}

export function useHallScene(): HallScene | undefined {
  const session = useSession();
  store();
  useSessionState(({ cursor }) => cursor);
  return hallScene(session);
}

/** On the way to a stop the hall sees the one before: what is played is the answer. Undefined: no lesson is presented. */
export function hallScene(session: Session): HallScene | undefined {
  const { run, at } = store.getState();
  if (run === undefined) return undefined;
  const shown = session.store.getState().cursor < restAt(run, at) ? Math.max(COVER, at - 1) : at;
  const { step, hasActed: isAsked } = placeOf(run, shown);
  const question = run.steps[isAsked ? step : step - 1]?.question;
  return {
    run,
    step: shown === COVER ? undefined : run.steps[step],
    isEnd: step >= run.steps.length,
    question,
    isAsked,
    answers: question === undefined ? [] : answersOf(question),
  };
}

export const onHall = store.subscribe;

/** What a clicker asks for while a lesson is being opened waits for it. */
function opened(): Promise<State & { readonly run: CourseRun }> {
  return new Promise((resolve) => {
    const look = ({ run, at }: State) => {
      if (run === undefined) return;
      stop();
      resolve({ run, at });
    };
    const stop = store.subscribe(look);
    look(store.getState());
  });
}

let pressed = Promise.resolve();

/** Each press counts, also one that comes before the last has been done. */
function next(session: Session): Promise<void> {
  pressed = pressed.then(() => goOn(session));
  return pressed;
}

/** Plays to the next stop; who is still on the way sees at once where it ends; after the last comes the next lesson. */
async function goOn(session: Session): Promise<void> {
  const { run, at } = await opened();
  const here = restAt(run, at);
  if (isOwn(session, run) && session.store.getState().cursor < here) return session.runTo(here);
  if (at < stopsOf(run.steps).length - 1) return goTo(session, run, at + 1);
  const { host }: OpenLesson = run.of;
  if (host !== undefined) host.next?.open();
  else if (run.next !== undefined) openLesson(run.next);
}

async function previous(session: Session): Promise<void> {
  const { run, at } = await opened();
  const { host }: OpenLesson = run.of;
  if (at > 0) await returnTo(session, run, at - 1);
  else host?.previous?.open();
}

async function first(session: Session): Promise<void> {
  const { run } = await opened();
  await returnTo(session, run, 0);
}

async function last(session: Session): Promise<void> {
  const { run } = await opened();
  await returnTo(session, run, stopsOf(run.steps).length - 1);
}

/** Once more what led to this stop. */
async function reset(session: Session): Promise<void> {
  const { run, at } = await opened();
  await openLessonRun(session, run.scenario, restAt(run, at - 1));
  await playTo(session, run, restAt(run, at));
}

export const STOPS: Road = { next, previous, first, last, reset };

async function goTo(session: Session, run: CourseRun, at: number): Promise<void> {
  if (!isOwn(session, run)) await openLessonRun(session, run.scenario, restAt(run, at - 1));
  show(run, at);
  if (session.store.getState().cursor !== restAt(run, at)) await playTo(session, run, restAt(run, at));
}

async function returnTo(session: Session, run: CourseRun, at: number): Promise<void> {
  show(run, at);
  if (isOwn(session, run)) await session.runTo(restAt(run, at));
  else await openLessonRun(session, run.scenario, restAt(run, at));
}

function show(run: CourseRun, at: number): void {
  store.setState({ at });
  const { step } = placeOf(run, at);
  reach(run.of, step, step >= run.steps.length);
}

/** Nobody has done anything else to it. */
function isOwn(session: Session, { scenario }: CourseRun): boolean {
  return lastCommonFrame(scenario, session.scenario()) === Number.MAX_SAFE_INTEGER;
}

function placeOf({ steps }: CourseRun, at: number): Place {
  return stopsOf(steps)[Math.max(0, at)] as Place;
}

function restAt(run: CourseRun, at: number): number {
  return restOf(run.steps, placeOf(run, at));
}
