/** Gives components the description of a step, and the marks that the stage draws. */

import { useCallback, useMemo, useSyncExternalStore } from 'react';
import type { Caption } from '#scenario';
import { isNarrating, isPaced, type Session, type SessionState, showsPlayback } from '#session';
import type { Frame, FrameNumber, VirtualTime } from '#sim';
import { nodeOf } from '#sim';
import { commandScenesOf } from '#view/narrator/range';
import {
  type EventSentences,
  eventSentences,
  haloMark,
  historyAt,
  isOldResponse,
  type Mark,
  marksOf,
  type NarratedRun,
  requestMarks,
  type Step,
  stepAt,
  TOPICS,
  talliesAt,
  withHeldTallies,
} from '#view/step';
import { type Catalogue, sentenceOf } from '#view/text';
import { features } from '../../installed-features.ts';
import { useFrame, useSessionState } from '../../session-context.tsx';
import { freePlayStart } from '../commands/free-play.ts';
import { useSession } from '../context/use-session.ts';
import { NARRATOR_PART } from '../language/narrator.ts';
import { hasMoreDetail, useMoreDetail } from '../layout.ts';
import { scenesOf, useScenes } from '../scenes/scene.ts';
import { ownCommandsOf } from '../scenes/scene-source.ts';
import { type StageScene, stageScene, useFocus, useIsQuestionOpen, useStageScene } from '../stage-scene.ts';
import { headlineStep, isHeadlineOver } from './playback-headline.ts';
import { shownFrame } from './shown-frame.ts';

interface StepCache {
  readonly scenes: object;
  readonly subject: StageScene['subject'];
  /** A new command can make a scene of the step before it. */
  acts: object;
  /** The step before the first scene of commands announces them. A link's later frames, and so that scene, arrive after its step. */
  announcedCommands: number;
  readonly run: NarratedRun;
  /** The steps that were described last. Several components ask for the same ones. */
  recent: readonly { readonly step: Step; readonly frame: Frame; readonly isDetailed: boolean; readonly narrator: unknown }[];
}

const RECENT_STEPS = 6;
const caches = new WeakMap<Session, StepCache>();

function cacheOf(session: Session): StepCache {
  const [scenes, cached] = [scenesOf(session), caches.get(session)];
  const isFreePlay = freePlayStart(session) !== undefined;
  const { subject, isAsking, isGuided, isLesson } = stageScene.get(session);
  // An outcome could answer a lesson's questions or use a concept that it still hides, so only its free play has outcomes.
  const hidesOutcomes = isAsking || (isGuided && !isFreePlay);
  const changedSlideAt = isFreePlay && isLesson ? session.store.getState().original?.step : undefined;
  const hasSameOptions = cached?.run.hidesOutcomes === hidesOutcomes && cached.run.changedSlideAt === changedSlideAt;
  if (hasSameOptions && cached.scenes === scenes && cached.subject === subject) return cached;
  const run: NarratedRun = {
    frame: (number) => session.frame(number),
    keyEvents: () => session.keyEvents(),
    stopEvents: () => session.stopEvents(),
    progressStops: () => (session.store.getState().stopsAtProgress ? session.keyEvents().progress : undefined),
    moments: () => session.moments(),
    setup: () => session.setup(),
    scenes: subject === undefined ? scenes.scenes : [subject],
    ownCommands: hidesOutcomes || subject !== undefined ? undefined : ownCommandsOf(session, scenes.ownAfter),
    hidesOutcomes,
    changedSlideAt,
    get narrator() {
      return NARRATOR_PART.code();
    },
    topics: [...features().all.flatMap(({ topic }) => topic ?? []), ...TOPICS],
  };
  const cache = { scenes, subject, run, acts: session.scenario().acts, announcedCommands: 0, recent: [] };
  caches.set(session, cache);
  return cache;
}

export function narratedRun(session: Session): NarratedRun {
  return cacheOf(session).run;
}

/** Describes a step as the stage does. An event of another region stands for the latest one of the region shown, unless a scene is there. */
export function describeStep(session: Session, number: FrameNumber, isDetailed: boolean = hasMoreDetail(session)): Step {
  const cache = cacheOf(session);
  const frame = session.frame(number);
  const { acts } = session.scenario();
  const announcedCommands = countOfFirstCommands(session);
  if (cache.acts !== acts || cache.announcedCommands !== announcedCommands) Object.assign(cache, { acts, announcedCommands, recent: [] });
  const { narrator } = cache.run;
  const cached = cache.recent.find((each) => each.frame === frame && each.isDetailed === isDetailed && each.narrator === narrator);
  if (cached !== undefined) return cached.step;
  const described = withRequestsAt(frame, stepAt(cache.run, describedFrame(session, number).number, isDetailed));
  const caption = scenesOf(session).captions.find((each) => each.frame === number);
  const step = caption === undefined ? described : withCaption(described, caption);
  cache.recent = [{ step, frame, isDetailed, narrator }, ...cache.recent.slice(0, RECENT_STEPS)];
  return step;
}

function withCaption(step: Step, { headline, explanation }: Caption): Step {
  const words = { headline: sentenceOf(headline), reason: explanation === '' ? undefined : sentenceOf(explanation) };
  return { ...step, sentences: () => words };
}

function countOfFirstCommands(session: Session): number {
  return commandScenesOf(narratedRun(session))?.all()[0]?.commands.length ?? 0;
}

/** Other regions may have answered a client since the step. */
function withRequestsAt(frame: Frame, step: Step): Step {
  if (step.frame === frame) return step;
  return { ...step, marks: [...step.marks.filter(({ shape }) => shape !== 'request'), ...requestMarks({ ...step, frame })] };
}

function describedFrame(session: Session, number: FrameNumber): Frame {
  const isScene = [...(narratedRun(session).scenes ?? []), ...scenesOf(session).captions].some(({ frame }) => frame === number);
  return isScene ? session.frame(number) : shownFrame(session, number, session.store.getState().region);
}

/** Returns the step at the playhead, or the given one. */
export function useStep(at?: FrameNumber): Step {
  const session = useSession();
  useSyncExternalStore(NARRATOR_PART.subscribe, NARRATOR_PART.state);
  useScenes();
  useStageScene();
  useSessionState(({ acts }) => acts);
  useSessionState(() => countOfFirstCommands(session));
  const { number } = useSessionState((state) =>
    showsPlayback(state) ? describedFrame(session, at ?? state.cursor) : session.frame(at ?? state.cursor),
  );
  return describeStep(session, number, useMoreDetail());
}

/** Describes one event by itself, for views that list every event. */
export function describeEvent(session: Session, number: FrameNumber, text: Catalogue, isDetailed: boolean = false): EventSentences {
  const previous = number === 0 ? undefined : session.frame(number - 1);
  return eventSentences(session.frame(number), previous, text, isDetailed, narratedRun(session).topics, session.setup());
}

/** Whether the stage is drawn as time runs, which includes a frozen picture. At a step or in a hold at a decisive event, it is not. */
export function useIsTimeRunning(): boolean {
  return useSessionState((state) => (isPaced(state) ? !state.narration.isStill : state.playing));
}

/** Returns the marks to draw. The transient ones, such as the amber arrow, leave as soon as time runs on, except for lost entries. */
export function useMarks(): readonly Mark[] {
  const session = useSession();
  const focus = useFocus();
  const isRunning = useIsTimeRunning();
  // A paused comparison can mark an earlier step, at which its harm occurred.
  const markedStep = useSessionState(({ playing, isFrozen }) => (playing || isFrozen ? undefined : focus?.markedStep));
  const current = useStep();
  const marking = markedStep === undefined ? current : describeStep(session, markedStep);
  const allowedOf = useMarkFilter();
  const ofMajority = useMajorityMarks();
  const losses = useHeadlineLosses();
  const headlineTime = useSessionState((state) => (isNarrating(state) ? newsTime(session, state) : undefined));
  const { node = 0, chooseMarks, kind = 'step' } = focus ?? {};
  return useMemo(() => {
    const transient = isRunning ? losses : marking.marks.filter(({ isTransient }) => isTransient);
    const lasting = current.marks.filter(({ isTransient }) => !isTransient);
    const all = [...transient, ...(isRunning ? lasting.map((mark) => mark.whileRunning ?? mark) : lasting)];
    const hasResponse = marksOf(all, 'request').some(({ state }) => state !== 'waiting' && state !== 'delayed');
    const newsFrom = kind !== 'step' || !hasResponse ? 0 : (headlineTime ?? current.newsFrom());
    const marks = withHeldTallies(all, ofMajority).filter((mark) => !isOldResponse(mark, newsFrom, current.frame));
    const marked = node === 0 ? marks : [...marks.filter(({ shape }) => shape !== 'halo'), haloMark(node)];
    return allowedOf(chooseMarks?.(marked) ?? marked);
  }, [current, marking, isRunning, losses, ofMajority, headlineTime, node, chooseMarks, kind, allowedOf]);
}

const NO_MARKS: readonly Mark[] = [];

/** Returns the time from which playback shows responses: that of its headline, or on the way to a scene, that of the previous scene. */
function newsTime(session: Session, { narration, cursor }: SessionState): VirtualTime {
  if (narration.comingScene === null) return narration.moment?.time ?? 0;
  const previous = scenesOf(session).scenes.findLast(({ frame }) => frame <= cursor);
  const own = commandScenesOf(narratedRun(session))?.at(cursor);
  return session.frame(own?.start ?? previous?.frame ?? 0).time + 1;
}

/** Returns the marks of the lost entries that playback's headline is about. */
function useHeadlineLosses(): readonly Mark[] {
  const session = useSession();
  const number = useSessionState((state) => {
    const { cursor, narration } = state;
    if (!isPaced(state)) return undefined;
    const run = narratedRun(session);
    return historyAt(run, cursor).truncationsAfter(0).length === 0 ? undefined : headlineStep(run, narration, cursor);
  });
  const step = number === undefined ? undefined : describeStep(session, number);
  return useMemo(() => marksOf(step?.marks ?? NO_MARKS, 'lost'), [step]);
}

/** Returns the step of the event or the outcome that playback's headline describes. It is undefined under any other text. */
export function useHeadlineStep(): Step | undefined {
  const session = useSession();
  const number = useSessionState((state) => {
    const { narration, cursor } = state;
    // A burst of writes has no single entry as its subject.
    if (!isNarrating(state) || narration.moment?.type === 'writes') return undefined;
    return headlineStep(narratedRun(session), narration, cursor);
  });
  return number === undefined ? undefined : describeStep(session, number);
}

/** While playback shows a headline about a majority, returns the tally that reached it. */
export function useMajorityMarks(): readonly Mark[] {
  const session = useSession();
  const reachedAt = useSessionState((state) => {
    const { cursor, narration } = state;
    const { moment } = narration;
    if (!isPaced(state) || moment === null || isHeadlineOver(narration, session.frame(cursor), narratedRun(session))) return undefined;
    const isAboutMajority = moment.type === 'win' || moment.type === 'commit' || moment.type === 'term-commit';
    const stillLeads = nodeOf(session.frame(cursor).nodes, moment.parts[0]?.node ?? 0)?.state === 'StateLeader';
    return isAboutMajority && stillLeads ? moment.frame : undefined;
  });
  const isDetailed = useMoreDetail();
  const frame = useFrame();
  const marks = reachedAt === undefined ? NO_MARKS : describeStep(session, reachedAt, isDetailed).marks;
  return useMemo(
    () => (reachedAt === undefined || frame.number === reachedAt ? marks : talliesAt(frame, marks)),
    [frame, marks, reachedAt],
  );
}

/** Returns a function that keeps the marks which the scene and its question allow. */
export function useMarkFilter(): (marks: readonly Mark[]) => readonly Mark[] {
  const { hidden, story, isQuiet } = useStageScene();
  const isQuestionOpen = useIsQuestionOpen();
  return useCallback(
    (marks) => {
      const isAllowed = (mark: Mark): boolean => {
        const isHidden = (isQuestionOpen && mark.revealsAnswer) || mark.concepts?.some((concept) => hidden.includes(concept));
        if (isQuiet && (mark.isProgress || mark.concepts?.includes('progress'))) return false;
        return !isHidden && (story?.showsMark(mark) ?? true);
      };
      return marks.filter(isAllowed).map((mark) => (isQuestionOpen && mark.whileAsking) || mark);
    },
    [isQuestionOpen, hidden, story, isQuiet],
  );
}
