/** Opens a challenge in the session, and follows the player's attempt at it. */
import { useEffect, useMemo, useRef, useState } from 'react';
import {
  attemptOf,
  commandCount,
  framesOfActs,
  type GoalProgress,
  GoalWatch,
  type Loss,
  LossWatch,
  type Scenario,
  type SolutionVerdict,
  setupOf,
  verdictOn,
} from '#scenario';
import { isSameRun, type Session } from '#session';
import type { Frame, FrameNumber } from '#sim';
import { useSession, useSessionState } from '../../../session-context.tsx';
import { challengeControls, NO_CHALLENGE_CONTROLS } from '../../../state/commands/challenge-controls.ts';
import { hasLinkedRun, type OpenLesson, setOtherRun } from '../../../state/open-lesson.ts';
import { useScreenIsReady } from '../../../state/room/pending-stage.ts';
import { sessionState } from '../../../state/run-state.ts';
import { type OpenRun, openLessonRun } from '../course-run.ts';
import { isGradedChallenge } from '../progress/own-progress.ts';
import { isBegun, reach } from '../progress/progress.ts';
import { skipToVerdict } from './skip-to-verdict.ts';
import { AttemptSaver, type SavedAttempt, type ShownAttempt, savedAttempt } from './stored-attempts.ts';

export interface Attempt {
  /** The stage shows the challenge's run, and no longer the previous one. */
  readonly isOpen: boolean;
  /** The player's commands so far; up to the goal, if it is reached. */
  readonly used: number;
  readonly progress: GoalProgress | undefined;
  readonly outcome: SolutionVerdict;
  /** The challenge's condition that has lost the attempt. Undefined unless the outcome is `not-reached`. */
  readonly loss: Loss | undefined;
  /** Takes back the last command, or a new start; undefined if there is neither. */
  readonly undo: (() => void) | undefined;
  readonly restart: () => void;
}

/** The run with which each opened challenge began. After Present or "Back to the lesson", such a challenge continues its attempt. */
const firstRuns = new WeakMap<OpenLesson, Scenario>();
/** The opened challenges that continue the player's unfinished attempt, as after a reload. */
const continued = new WeakSet<OpenLesson>();
/** The id of the run with which the player last started again. */
const restarted = sessionState<{ readonly runId: number | undefined }>({ runId: undefined });
const savers = new WeakMap<OpenLesson, AttemptSaver>();

export function useAttempt(run: OpenRun): Attempt {
  const session = useSession();
  const { of, file, frames, start = 0 } = run;
  const [isOpen, setOpen] = useState(false);
  useScreenIsReady(isOpen);
  useEffect(() => {
    let isWanted = true;
    void session.idle().then(() => (isWanted ? begin(session, run).then(() => setOpen(true)) : undefined));
    return () => {
      isWanted = false;
    };
  }, [session, run]);
  const scenario = useSessionState(() => session.scenario());
  const acts = useMemo(() => (isOpen ? attemptOf(run, scenario) : []), [isOpen, run, scenario]);
  const isOtherRun = acts === undefined;
  // A new start is noted only after its run has opened.
  restarted.useValue();
  const hasUndo = useSessionState(() => canUndo(session, run));
  useEffect(() => {
    setOtherRun(isOtherRun);
    return () => setOtherRun(false);
  }, [isOtherRun]);
  const watch = useMemo(() => file.course.reached && new GoalWatch(file.course.reached, start), [file, start]);
  // Only frames that have been shown count. Until the session has opened the challenge, the first one comes from the file's own run.
  const cursor = useSessionState((state) => (isOpen && acts !== undefined ? Math.max(start, state.cursor) : start));
  const frameAt = (number: FrameNumber): Frame => (cursor === start ? frames[number] : undefined) ?? session.frame(number);
  const reached = watch?.look(frameAt, cursor);
  const losses = useMemo(() => new LossWatch(file.course, start), [file, start]);
  const outcome: SolutionVerdict = acts === undefined ? { type: 'other-setup' } : verdictOn(run, acts, reached);
  const solvedAt = outcome.type === 'solved' ? outcome.frame : undefined;
  const hasMoved = acts !== undefined && acts.length > 0 && scenario !== firstRuns.get(of);
  useEffect(() => {
    if (hasMoved && keepsAttempt(of)) reach(of, 0, false);
  }, [of, hasMoved]);
  const status = solvedAt !== undefined ? 'solved' : acts?.length === 0 ? 'empty' : 'unfinished';
  useSavedAttempt(of, isOpen && acts !== undefined ? scenario : undefined, cursor, status);
  useEffect(() => {
    // A solution that came in a link may be another player's.
    const isLinked = session.scenario() === firstRuns.get(of) && !continued.has(of);
    if (solvedAt === undefined || isLinked) return;
    reach(of, 0, true);
    of.host?.onSolved?.(session.scenario(), solvedAt);
    of.host?.onEnd?.();
  }, [session, of, solvedAt]);
  const loss = outcome.type === 'not-reached' ? losses.look(frameAt, cursor) : undefined;
  const isUndecided = isOpen && outcome.type === 'not-reached' && loss === undefined;
  // In Manual, no time passes by itself.
  const isHolding = isUndecided && watch?.progress.met.every(Boolean) === true && frameAt(cursor).manual === undefined;
  useChallengeControls(run, isHolding && file.course.reached?.micros !== 0);
  return {
    isOpen,
    used: outcome.type === 'solved' ? outcome.commands : commandCount(acts ?? []),
    progress: watch?.progress,
    outcome,
    loss,
    undo: isOpen && hasUndo ? () => void undo(session, run) : undefined,
    restart: () => void startAgain(session, run),
  };
}

function useChallengeControls(run: OpenRun, canSkip: boolean): void {
  const session = useSession();
  useEffect(() => {
    challengeControls.set(session, {
      history: { canUndo: () => canUndo(session, run), undo: () => undo(session, run) },
      skipToVerdict: canSkip ? () => skipToVerdict(session, run.file.course, run.start ?? 0) : undefined,
    });
    return () => challengeControls.set(session, NO_CHALLENGE_CONTROLS);
  }, [session, run, canSkip]);
}

/** Saves the player's changes after each command, at each pause and on leaving. `scenario` is undefined while another run is open. */
function useSavedAttempt(of: OpenLesson, scenario: Scenario | undefined, step: FrameNumber, status: ShownAttempt['status']): void {
  const runId = useSessionState((state) => state.runId);
  const pausedAt = useSessionState(({ playing }) => (playing ? undefined : step));
  // The scenario changes before the playhead reaches its new command.
  const isAfterCommands = scenario !== undefined && step >= framesOfActs(scenario);
  const save = useRef<() => void>(undefined);
  useEffect(() => {
    if (scenario === undefined || !savesAttempt(of)) return;
    const saver = savers.get(of) ?? new AttemptSaver(of.id);
    savers.set(of, saver);
    const shown = { runId, scenario, step, status };
    if (save.current === undefined) saver.open(shown);
    save.current = () => saver.save(shown);
  }, [of, runId, scenario, step, status]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the dependencies are the occasions to save.
  useEffect(() => save.current?.(), [scenario, isAfterCommands, pausedAt, status]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: saves when this challenge closes.
  useEffect(
    () => () => {
      save.current?.();
      save.current = undefined;
    },
    [of],
  );
}

function canUndo(session: Session, run: OpenRun): boolean {
  const state = session.store.getState();
  const acts = attemptOf(run, session.scenario());
  if (acts === undefined) return state.canUndo;
  return acts.length > 0 || (state.canUndo && state.runId === restarted.get(session).runId);
}

/** The commands that came with a link or a reload are not in the session's history, so the run is opened without the last of them. */
async function undo(session: Session, run: OpenRun): Promise<void> {
  await session.idle();
  const scenario = session.scenario();
  const first = firstRuns.get(run.of);
  const last = attemptOf(run, scenario)?.at(-1);
  if (first === undefined || last === undefined || !isSameRun(first, scenario)) return session.undo();
  await openLessonRun(session, { ...run, scenario: { ...scenario, acts: scenario.acts.slice(0, -1) } }, last.after);
  firstRuns.set(run.of, session.scenario());
}

async function restart(session: Session, run: OpenRun): Promise<void> {
  await openLessonRun(session, { ...run, scenario: setupOf(run) }, run.start ?? 0);
  if (!firstRuns.has(run.of)) firstRuns.set(run.of, session.scenario());
}

/** Undo brings back the attempt that the new start replaces. */
async function startAgain(session: Session, run: OpenRun): Promise<void> {
  const hasMoves = attemptOf(run, session.scenario())?.length !== 0;
  const isAfterRestart = session.store.getState().runId === restarted.get(session).runId;
  await restart(session, run);
  if (hasMoves || isAfterRestart) restarted.set(session, { runId: session.store.getState().runId });
}

async function resumeOrRestart(session: Session, run: OpenRun, saved: SavedAttempt | undefined): Promise<void> {
  const { of, start = 0 } = run;
  if (saved === undefined || attemptOf(run, saved.scenario) === undefined) return restart(session, run);
  await openLessonRun(session, { ...run, scenario: saved.scenario }, saved.step ?? start);
  continued.add(of);
  firstRuns.set(of, session.scenario());
}

async function begin(session: Session, run: OpenRun): Promise<void> {
  const { of, start = 0 } = run;
  const saved = savesAttempt(of) && isBegun(of) ? await savedAttempt(of.id) : undefined;
  const attempt = attemptOf(run, session.scenario());
  // The challenge says that such a run has another setup, and offers a new start.
  if (attempt === undefined && hasLinkedRun(session, of, run.scenario)) return;
  const isLinkedStep = attempt !== undefined && of.hasStep === true;
  // Such a run came in a link, or the player has continued in another tab.
  const differsFromSaved = saved !== undefined && !isSameRun(saved.scenario, session.scenario());
  if (!firstRuns.has(of) && !differsFromSaved && hasUnfinishedAttempt(session, run)) continued.add(of);
  const keepsMoves = of.resumes === true || firstRuns.has(of) || continued.has(of);
  const continues = isLinkedStep || (attempt !== undefined && attempt.length > 0 && keepsMoves);
  if (!continues) await resumeOrRestart(session, run, saved);
  else if (!isLinkedStep && session.store.getState().cursor < start) await session.runTo(start);
  if (continues && differsFromSaved && !firstRuns.has(of)) session.store.setState({ notice: { code: 'other-attempt', detail: '' } });
  if (!firstRuns.has(of)) firstRuns.set(of, session.scenario());
}

function savesAttempt({ host, source }: OpenLesson): boolean {
  return host === undefined && source === undefined;
}

/** In a lecture or a preview, a challenge always opens at its start. */
function keepsAttempt(of: OpenLesson): boolean {
  return of.host === undefined || isGradedChallenge(of);
}

/** Returns whether the player has begun this challenge, and the session's run is an attempt at it that has not reached the goal yet. */
function hasUnfinishedAttempt(session: Session, run: OpenRun): boolean {
  const { of, file, start = 0 } = run;
  const scenario = session.scenario();
  const acts = attemptOf(run, scenario) ?? [];
  // Two challenges can have the same setup.
  if (!keepsAttempt(of) || !isBegun(of) || scenario.name !== run.scenario.name || acts.length === 0) return false;
  const watch = file.course.reached && new GoalWatch(file.course.reached, start);
  const reached = watch?.look((number) => session.frame(number), Math.max(start, session.store.getState().cursor));
  return verdictOn(run, acts, reached).type === 'not-reached';
}
