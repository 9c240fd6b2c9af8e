/** A lesson that is presented: which stop of it the audience sees, and the ways to the others. */

import { useEffect, useRef } from 'react';
import { create } from 'zustand';
import { currentRoute } from '#page/route.ts';
import {
  type AudienceAnswer,
  answersOf,
  type CourseId,
  type CourseRun,
  type LessonStep,
  type Place,
  type Question,
  readScenarioFile,
  restOf,
  stopsOf,
} from '#scenario';
import { isSameRun, lastCommonFrame, type Session } from '#session';
import { freePlayStart, showLesson, useSlide } from '#ui/kit/free-play.ts';
import { type OpenLesson, openLesson, openLessonRun, playTo, reach, stepReached, useLectureRun, useLesson } from '#ui/kit/lesson.ts';
import { coveredStop, deckPlaceOf, keepStopWhenCovered, stepPresentedProof } from '#ui/kit/slides.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import type { SceneNavigator } from './show.ts';

/** Before the first stop: the lesson's title. A lecture has its own title slide instead. */
const COVER = -1;

interface State {
  readonly run: CourseRun | undefined;
  /** Why the open lesson cannot be played. */
  readonly failure?: string | undefined;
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

/** The stops of a presented lesson. In a lecture, the next part takes the place of the lesson's end. */
export function presentedStops({ steps, of }: CourseRun): readonly Place[] {
  return stopsOf(steps).slice(0, (of as OpenLesson).host?.place === undefined ? undefined : -1);
}

/** Presents the open lesson from where it was left. Returns why it cannot be played, if so. */
export function usePresentation(): string | undefined {
  const session = useSession();
  const { run, failure } = useLectureRun(usePresentedLesson(), true);
  useEffect(() => {
    store.setState({ failure });
    return () => store.setState({ failure: undefined });
  }, [failure]);
  useSlide(store((shown) => shown.run && restAt(shown.run, shown.at)));
  const isFirst = useRef(true);
  useEffect(() => session.store.subscribe(({ cursor }, before) => followPlayhead(session, before.cursor, cursor)), [session]);
  useEffect(() => {
    if (run === undefined) return undefined;
    const resumed = coveredStop();
    const at = Math.min(resumed ?? startOf(run, isFirst.current), presentedStops(run).length - 1);
    const stopKeeping = keepStopWhenCovered(() => (store.getState().run === run ? store.getState().at : at));
    isFirst.current = false;
    let isWanted = true;
    void session
      .idle()
      .then(async () => {
        const frame = restAt(run, at);
        const isStillOpen = resumed !== undefined && isOwn(session, run);
        if (isWanted) await showLesson(session, run.of, run, frame, isStillOpen);
      })
      .then(() => {
        if (!isWanted) return;
        store.setState({ run, at });
        if (run.of.host?.place !== undefined) show(run, at);
      });
    return () => {
      isWanted = false;
      stopKeeping();
      store.setState({ run: undefined });
    };
  }, [session, run]);
  return failure;
}

function startOf(run: CourseRun, isFirst: boolean): number {
  const place = (run.of as OpenLesson).host?.place;
  const stops = presentedStops(run);
  if (!isFirst && place === undefined) return 0;
  const step = stepReached(run.of);
  if (step === 0 && place?.startsAtEnd) return stops.length - 1;
  return step === 0 && place === undefined && asksQuestions(run.of) ? COVER : stops.findIndex((stop) => stop.step === step);
}

export interface PresentedStop {
  readonly run: CourseRun;
  /** Undefined before the first stop and after the last. */
  readonly step: LessonStep | undefined;
  readonly isEnd: boolean;
  /** The index in `presentedStops`; -1 before the first. */
  readonly stop: number;
  /** The stage shows the stop's own step, which its text describes. */
  readonly isAtStop: boolean;
  /** The question that the audience is being asked, or has just been asked. */
  readonly question: Question | undefined;
  readonly isAsked: boolean;
  readonly answers: readonly AudienceAnswer[];
}

export function usePresentedStop(): PresentedStop | undefined {
  const session = useSession();
  store();
  useSessionState(({ cursor }) => session.frame(cursor));
  return presentedStop(session);
}

/** On the way to a stop the audience sees the one before: what is played is the answer. Undefined: no lesson is presented. */
export function presentedStop(session: Session): PresentedStop | undefined {
  const { run, at } = store.getState();
  if (run === undefined) return undefined;
  const { cursor } = session.store.getState();
  const shown = cursor < restAt(run, at) ? Math.max(COVER, at - 1) : at;
  const { step, hasActed: isAsked } = placeOf(run, shown);
  const question = run.steps[isAsked ? step : step - 1]?.question;
  return {
    run,
    step: shown === COVER ? undefined : run.steps[step],
    isEnd: step >= run.steps.length,
    stop: shown,
    isAtStop:
      cursor === restAt(run, shown) && freePlayStart(session) === undefined && cursor <= lastCommonFrame(run.scenario, session.scenario()),
    question,
    isAsked,
    answers: question === undefined ? [] : answersOf(question),
  };
}

export const onPresentationChange = store.subscribe;

export function isTextSlide(): boolean {
  const place = deckPlaceOf(currentRoute());
  return place !== undefined && place.deck.parts[place.position]?.type !== 'lesson';
}

/** `run` is undefined on a slide, and if the lesson has an error. */
function shownLesson(): State {
  return isTextSlide() ? { run: undefined, at: 0 } : store.getState();
}

/** True if the next press would leave the lesson. A slide has only one stop. */
export function isAtLastStop(session: Session): boolean {
  const { run, at } = shownLesson();
  return run === undefined || (at === presentedStops(run).length - 1 && session.store.getState().cursor >= restAt(run, at));
}

/** Waits while a lesson is being opened, so that no key press is lost. */
function ready(): Promise<void> {
  if (isTextSlide()) return Promise.resolve();
  return new Promise((resolve) => {
    const look = (state: State): void => {
      if (state.run === undefined && state.failure === undefined) return;
      stop();
      resolve();
    };
    const stop = store.subscribe(look);
    look(store.getState());
  });
}

/** Opens the next or the previous part of the lecture, if one is presented. */
function turnPart(direction: -1 | 1): void {
  const place = deckPlaceOf(currentRoute());
  if (!stepPresentedProof(direction)) place?.deck.open(place.position + direction, direction < 0);
}

/** Plays to the next stop; who is still on the way sees at once where it ends; after the last comes the next lesson. */
async function next(session: Session): Promise<void> {
  const { run, at } = shownLesson();
  if (run === undefined) return turnPart(1);
  const here = restAt(run, at);
  if (isOwn(session, run) && session.store.getState().cursor < here) return session.runTo(here);
  if (at < presentedStops(run).length - 1) return goTo(session, run, at + 1);
  const { host }: OpenLesson = run.of;
  if (host !== undefined) turnPart(1);
  else if (run.next !== undefined) openLesson(run.next);
}

/** True if the lesson's own run is shown, and a scene or a question is still to come. */
export function hasSceneAhead(session: Session): boolean {
  const { run, at } = shownLesson();
  if (run === undefined || !isOnScript(session, run)) return false;
  return session.store.getState().cursor < restAt(run, at) || hasSceneAfter(run, at);
}

/** Plays to the next stop. After a pause on the way there, it plays the rest of the way. */
export async function playToScene(session: Session): Promise<void> {
  const { run, at } = shownLesson();
  if (run === undefined) return;
  const isOnTheWay = session.store.getState().cursor < restAt(run, at);
  await goTo(session, run, isOnTheWay ? at : at + 1);
}

/**
 * Other keys move the playhead too, for example by single events. The lesson passes the same scenes, so that the next scene is never
 * in the past. A move that would pass a question before it was asked ends at that question.
 */
function followPlayhead(session: Session, from: number, to: number): void {
  const { run, at } = shownLesson();
  if (run === undefined || to <= from || to <= restAt(run, at) || !isOnScript(session, run)) return;
  const isUnasked = (stop: number): boolean => placeOf(run, stop).hasActed && (stop > at || from < restAt(run, stop));
  let reached = at;
  const isPassed = (stop: number): boolean => restAt(run, stop) < to && hasSceneAfter(run, stop) && restAt(run, stop + 1) <= to;
  while (!isUnasked(reached) && isPassed(reached)) reached += 1;
  if (reached !== at) show(run, reached);
  if (isUnasked(reached)) queueMicrotask(() => void returnTo(session, run, reached));
}

function hasSceneAfter(run: CourseRun, at: number): boolean {
  // The last stop is the lesson's closing slide.
  return at + 1 < stopsOf(run.steps).length - 1;
}

function isOnScript(session: Session, run: CourseRun): boolean {
  return freePlayStart(session) === undefined && isOwn(session, run);
}

async function previous(session: Session): Promise<void> {
  const { run, at } = shownLesson();
  if (run !== undefined && at > 0) await returnTo(session, run, at - 1);
  else turnPart(-1);
}

async function first(session: Session): Promise<void> {
  const { run } = shownLesson();
  if (run === undefined) deckPlaceOf(currentRoute())?.deck.open(0);
  else await returnTo(session, run, 0);
}

async function last(session: Session): Promise<void> {
  const { run } = shownLesson();
  const deck = deckPlaceOf(currentRoute())?.deck;
  if (run === undefined) deck?.open(deck.parts.length - 1, true);
  else await returnTo(session, run, presentedStops(run).length - 1);
}

/** Once more what led to this stop. */
async function reset(session: Session): Promise<void> {
  const { run, at } = shownLesson();
  if (run === undefined) return;
  await openLessonRun(session, run, restAt(run, at - 1));
  await playTo(session, run, restAt(run, at));
}

export const STOPS: SceneNavigator = { ready, next, previous, first, last, reset };

async function goTo(session: Session, run: CourseRun, at: number): Promise<void> {
  if (!isOwn(session, run)) await openLessonRun(session, run, restAt(run, at - 1));
  show(run, at);
  if (session.store.getState().cursor !== restAt(run, at)) await playTo(session, run, restAt(run, at));
}

async function returnTo(session: Session, run: CourseRun, at: number): Promise<void> {
  session.pause();
  show(run, at);
  if (isOwn(session, run)) await session.runTo(restAt(run, at));
  else await openLessonRun(session, run, restAt(run, at));
}

function show(run: CourseRun, at: number): void {
  store.setState({ at });
  const { step } = placeOf(run, at);
  reach(run.of, step, step >= run.steps.length);
}

/** Nobody has done anything else to it. */
function isOwn(session: Session, { scenario }: CourseRun): boolean {
  return isSameRun(scenario, session.scenario());
}

function placeOf({ steps }: CourseRun, at: number): Place {
  return stopsOf(steps)[Math.max(0, at)] as Place;
}

function restAt(run: CourseRun, at: number): number {
  return restOf(run.steps, placeOf(run, at));
}
