/** Free play: a command has changed the run of a slide or a lesson. The arrows then step through the changed run until the user returns. */
import { useLayoutEffect, useRef } from 'react';
import type { Scenario } from '#scenario';
import { lastCommonFrame, type Session } from '#session';
import type { FrameNumber } from '#sim';
import { useSession, useSessionState } from '../session-context.tsx';
import type { OpenLesson } from './open-lesson.ts';
import { sessionState } from './run-state.ts';

interface Script {
  /** The run as its author wrote it. */
  readonly scenario: Scenario;
  /** Opens that run again. `changedAt` is the frame after which the user changed it. */
  readonly restore: (changedAt: FrameNumber) => Promise<void>;
}

const state = sessionState<{ readonly script: Script | undefined }>({ script: undefined });

/** Returns the frame after which `run` departs from `script`; undefined if they are the same, or unrelated. */
function departureOf(script: Scenario, run: Scenario): FrameNumber | undefined {
  const common = script !== run && script.name === run.name ? lastCommonFrame(script, run) : -1;
  return common < 0 || common === Number.MAX_SAFE_INTEGER ? undefined : common;
}

/** Returns the frame after which free play began; undefined outside free play. */
export function freePlayStart(session: Session): FrameNumber | undefined {
  const { script } = state.get(session);
  return script && departureOf(script.scenario, session.scenario());
}

export function useIsFreePlay(): boolean {
  const session = useSession();
  state.useValue();
  return useSessionState(() => freePlayStart(session) !== undefined);
}

/** Ends free play. Undo brings the changed run back. */
export async function backToSlide(session: Session): Promise<void> {
  const start = freePlayStart(session);
  if (start !== undefined) await state.get(session).script?.restore(start);
}

/** Makes any change of `scenario` free play while the caller is mounted. */
export function useScript(scenario: Scenario | undefined, restore: Script['restore']): void {
  const session = useSession();
  const latest = useRef(restore);
  latest.current = restore;
  useLayoutEffect(() => {
    if (scenario === undefined) return undefined;
    state.set(session, { script: { scenario, restore: (changedAt) => latest.current(changedAt) } });
    return () => state.set(session, { script: undefined });
  }, [session, scenario]);
}

/** Rounds of decisions and graded questions have no free play. */
export function allowsFreePlay({ kind, host }: OpenLesson): boolean {
  return kind !== 'decide' && host?.onAnswer === undefined;
}

const begunLessons = new WeakSet<OpenLesson>();

/** Call it when a lesson is shown. Returns true if the open run is its free play, which survives a reload and a change to or from Present. */
export function continuesFreePlay(session: Session, lesson: OpenLesson, script: Scenario): boolean {
  const continues = lesson.resumes === true || begunLessons.has(lesson);
  begunLessons.add(lesson);
  const start = departureOf(script, session.scenario());
  return continues && allowsFreePlay(lesson) && start !== undefined && session.scenario().acts.some(({ after }) => after >= start);
}
