/**
 * The lesson, challenge or misconception that the route opens.
 *
 * The route's parameter `lesson` names a built-in one. A user's own is part of the run's link, which the session reads. A lesson that
 * another screen has opened, such as an item of an assignment, has that screen's parameters and its name in `host`.
 */

import { create } from 'zustand';
import { currentUrl, isEmbedded } from '#page/address.ts';
import { currentRoute, LAB, navigate, onRouteChange, type Route, type RouteParameters } from '#page/route.ts';
import type { CourseId, LinkedLesson, Scenario } from '#scenario';
import type { Session } from '#session';
import type { LessonHost } from '../course/lesson/lesson-host.ts';
import { useIsFreePlay } from './commands/free-play.ts';
import { RESUME_PRESENTATION } from './covered-stop.ts';
import { type StageScene, stageScene } from './stage-scene.ts';
import { TAKE_OVER_RUN } from './take-over-run.ts';

export interface OpenLesson extends CourseId {
  /** The feature that opened the lesson and follows the learner's progress. */
  readonly host?: LessonHost;
  /** The lesson comes from the address, so it continues where this tab left it, and a challenge keeps the run that came with it. */
  readonly resumes?: true;
  /** The address also names a step, at which a challenge stays. */
  readonly hasStep?: true;
  /** The lesson with the question whose mistake this one shows. */
  readonly returnsTo?: OpenLesson;
}

interface State {
  /** Follows from the route; only `followLessonRoute` sets it. */
  readonly open: OpenLesson | null;
  /** The lesson that was left last, which the laboratory offers to continue. */
  readonly left: OpenLesson | null;
  /** Undo has gone back past the challenge's start, so the stage shows another run. */
  readonly isOtherRun: boolean;
}

const SCREEN = 'lesson';

const store = create<State>(() => ({ open: null, left: null, isOtherRun: false }));

export function useLesson(): State {
  return store();
}

export function openedLesson(): OpenLesson | null {
  return store.getState().open;
}

export function setOtherRun(isOtherRun: boolean): void {
  store.setState({ isOtherRun });
}

export function showsOtherRun(): boolean {
  return store.getState().isOtherRun;
}

/** Rounds of decisions and graded questions have no free play. */
export function allowsFreePlay({ kind, host }: OpenLesson): boolean {
  return kind !== 'decide' && host?.onAnswer === undefined;
}

export function isGradedLessonOpen(): boolean {
  return openedLesson()?.host?.onAnswer !== undefined;
}

/** A comparison would give away the answer of a challenge, a decision or a graded question. */
export function allowsComparison(lesson: OpenLesson | null): boolean {
  return lesson === null || (lesson.kind !== 'challenges' && allowsFreePlay(lesson));
}

export function useAllowsComparison(): boolean {
  return allowsComparison(useLesson().open);
}

/** True if the user sets the pace and gives the commands. A lesson does both itself, until free play begins. */
export function useIsOwnRun(): boolean {
  const { open: lesson } = useLesson();
  return useIsFreePlay() || lesson === null || lesson.kind === 'challenges';
}

/** Opens a lesson in place of the open screen. In Present, the presentation continues with it. */
export function openLesson(lesson: OpenLesson, { replace = false }: { readonly replace?: boolean } = {}): void {
  const { screen, parameters, data } = currentRoute();
  const named: RouteParameters = lesson.source === undefined ? { lesson: `${lesson.kind}/${lesson.id}` } : {};
  const own = lesson.host === undefined ? named : { ...parameters, host: parameters.host ?? screen, item: lesson.host.item };
  if (parameters.from === SCREEN) navigate({ screen, parameters: { from: SCREEN, ...own }, data: lesson });
  else if (data === RESUME_PRESENTATION) navigate({ screen: 'present', parameters: { from: SCREEN, ...own }, data: lesson }, { replace });
  else navigate({ screen: SCREEN, parameters: own, data: lesson }, { replace });
}

/** Returns to the screen that opened the lesson, or else to the laboratory with the lesson's run. Has no effect if no lesson is open. */
export function leaveLesson(): void {
  const route = currentRoute();
  if (!showsLesson(route)) return;
  const { host, item: _item, from: _from, ...parameters } = route.parameters;
  store.getState().open?.host?.onLeave?.();
  navigate(host === undefined ? { ...LAB, data: TAKE_OVER_RUN } : { screen: host, parameters });
}

/** Stops offering the way back to the lesson that was left. */
export function forgetLeftLesson(): void {
  store.setState({ left: null });
}

/** Present names the screen that it shows in `from`. */
function showsLesson({ screen, parameters }: Pick<Route, 'screen' | 'parameters'>): boolean {
  return (parameters.from ?? screen) === SCREEN;
}

/** Matches the address of a run that is not an unchanged preset. */
const OWN_RUN = /^#(v1|kept)\/|[?&]run=/;

/** The lesson whose address also held a run, until another lesson or screen opens. */
let lessonWithRun: string | undefined;

/** A hosted lesson keeps its name while its host opens it again. */
function lessonNameOf(route: Route): string | undefined {
  const { item, lesson } = route.parameters;
  return item ?? lesson ?? (showsLesson(route) ? 'own' : undefined);
}

function noteLinkedRun(route: Route): void {
  const name = lessonNameOf(route);
  if (route.linkedRun !== undefined) lessonWithRun = showsLesson(route) && OWN_RUN.test(route.linkedRun) ? name : undefined;
  else if (name !== lessonWithRun) lessonWithRun = undefined;
}

/**
 * Returns true if the open run came with the lesson's address. The lesson must not replace it, even if `script` has changed since.
 * A run of another name without commands is only what the page showed while the lesson was opening.
 */
export function hasLinkedRun(session: Session, lesson: OpenLesson, script: Scenario): boolean {
  const { name, acts } = session.scenario();
  return lesson.resumes === true && lessonWithRun !== undefined && (acts.length > 0 || name === script.name);
}

/** Derives the open lesson from the route and the session, and puts a user's own lesson into the run's link. */
export function followLessonRoute(session: Session): void {
  const show = (open: OpenLesson | null): void => {
    const { open: before, left } = store.getState();
    if (open !== before) store.setState({ open, left: open !== null || before?.host !== undefined ? null : (before ?? left) });
    stageScene.set(session, sceneOfRoute(currentRoute(), open));
  };
  const link = (open: OpenLesson | null): void => {
    const source = open?.host === undefined ? open?.source : undefined;
    if (source === session.store.getState().lesson?.source) return;
    session.setLesson(source === undefined ? null : { source, isChallenge: open?.kind === 'challenges' });
  };
  const followRoute = (route: Route): void => {
    if (route !== currentRoute()) return;
    // A covered lesson stays in its session's link.
    if (route.covered !== undefined) return store.setState({ open: null });
    noteLinkedRun(route);
    const { host, from, ...parameters } = route.parameters;
    const given = route.data as OpenLesson | undefined;
    // After a reload or Back, only the host can open its lesson again.
    if (showsLesson(route) && host !== undefined && given === undefined)
      return navigate({ screen: host, parameters, data: from && RESUME_PRESENTATION }, { replace: true });
    if (showsLesson(route) && given === undefined && parameters.lesson === undefined) {
      // The session is still reading the link that holds the lesson.
      show(null);
      return void session.idle().then(() => route === currentRoute() && followLink());
    }
    const open = showsLesson(route) ? (given ?? builtInLesson(parameters.lesson ?? '')) : null;
    show(open);
    link(open);
  };
  const followLink = (): void => {
    const linked = session.store.getState().lesson;
    // If the link cannot be read, no lesson opens, and the session's notice says why.
    show(linked && ownLesson(linked));
  };
  onRouteChange(followRoute);
  followRoute(currentRoute());
  // An address without a run restores the tab's last one, which may bring a lesson that is no longer open.
  void session.idle().then(() => showsLesson(currentRoute().covered ?? currentRoute()) || link(null));
}

/** Returns the fields of the stage's scene that follow from the route. */
function sceneOfRoute({ screen, parameters }: Route, lesson: OpenLesson | null): Partial<StageScene> {
  // Lessons, presentations and embeds show logs as their author set them, and without answers.
  const hasFixedLogs = lesson !== null || screen === 'present' || isEmbedded();
  const editedLogs = parameters.draft === undefined ? 'run' : 'draft';
  return {
    isLesson: lesson !== null,
    takesCommands: lesson === null || lesson.kind === 'challenges' || allowsFreePlay(lesson),
    logsEditor: hasFixedLogs ? 'none' : editedLogs,
  };
}

function builtInLesson(name: string): OpenLesson {
  const [kind = '', id = ''] = name.split('/');
  return { kind: kind as CourseId['kind'], id, resumes: true, ...linkedStep() };
}

function ownLesson({ source, isChallenge }: LinkedLesson): OpenLesson {
  return { id: 'own', kind: isChallenge ? 'challenges' : 'lessons', source, resumes: true, ...linkedStep() };
}

function linkedStep(): Pick<OpenLesson, 'hasStep'> {
  return /[?&]step=\d/.test(currentUrl().hash) ? { hasStep: true } : {};
}
