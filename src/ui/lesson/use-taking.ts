/** The session follows the lesson: it plays to where the next step rests. Whoever does something else has left the lesson. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { type Choice, type Place, placeAfter, placeAt, questionsOf, restOf, wantedAct } from '#scenario';
import { lastCommonFrame } from '#session';
import type { FrameNumber } from '#sim';
import { useSession, useSessionState } from '../session-context.tsx';
import { leaveLesson } from '../state/open-lesson.ts';
import { type OpenRun, openLessonRun, playTo, useLessonPace } from './course-run.ts';
import { answerKept, keepAnswer, reach, stepReached } from './progress.ts';

interface Taking {
  readonly place: Place;
  /** At rest at the step; on the way to it; stopped on the way. */
  readonly state: 'here' | 'coming' | 'stopped';
  readonly goOn: (guess?: Choice) => void;
  readonly goTo: (place: Place) => void;
  /** Plays once more what led to this step. */
  readonly again: () => void;
  readonly resume: () => void;
}

export function useTaking(run: OpenRun): Taking {
  const session = useSession();
  const { steps, scenario, of } = run;
  const [place, setPlace] = useState(() => placeAt(Math.min(stepReached(of), steps.length - 1)));
  const rest = restOf(steps, place);
  const first = useRef(rest);
  const [isOpen, setOpen] = useState(false);
  const isThere = useSessionState(({ cursor }) => cursor === rest);
  const playing = useSessionState((state) => state.playing);
  const played = useSessionState(() => session.scenario());
  // Until then a command is only half done.
  const isReady = useSessionState(({ status }) => status === 'ready');

  useLessonPace();
  useEffect(() => {
    let isWanted = true;
    void session.settled().then(() => (isWanted ? openLessonRun(session, scenario, first.current).then(() => setOpen(true)) : undefined));
    return () => {
      isWanted = false;
    };
  }, [session, scenario]);

  // Without motion nothing plays, and the way may take a while all the same.
  const [isGoing, setGoing] = useState(false);
  const go = useCallback(
    (to: FrameNumber) => {
      // The next small step of the same event.
      if (session.store.getState().cursor === to) return;
      setGoing(true);
      void playTo(session, run, to).finally(() => setGoing(false));
    },
    [session, run],
  );

  const goOn = useCallback(
    (guess?: Choice) => {
      const next = placeAfter(steps, place, guess);
      setPlace(next);
      if (steps[place.step]?.question !== undefined && next.step > place.step) recordAnswer(run, place.step, guess);
      reach(of, next.step, next.step >= steps.length);
      if (next.step < steps.length) go(restOf(steps, next));
      else of.host?.onEnd?.();
    },
    [go, run, steps, place, of],
  );

  // biome-ignore lint/correctness/useExhaustiveDependencies: asked whenever something has been done.
  useEffect(() => {
    if (!isOpen || !isReady || lastCommonFrame(scenario, played) === Number.MAX_SAFE_INTEGER) return;
    const wanted = wantedAct(run, place)?.command;
    if (wanted === undefined || JSON.stringify(played.acts.at(-1)?.command) !== JSON.stringify(wanted)) return leaveLesson();
    // Done by hand: the lesson's own run has the same command.
    void session.undo().then(() => goOn());
  }, [isOpen, isReady, played]);

  return {
    place,
    state: isOpen && isThere ? 'here' : playing || isGoing || !isOpen ? 'coming' : 'stopped',
    goOn,
    goTo: (to) => {
      setPlace(to);
      void session.runTo(restOf(steps, to));
    },
    again: () => {
      session.seek(restOf(steps, { step: place.step - 1, hasActed: true }));
      go(rest);
    },
    resume: () => {
      if (session.store.getState().cursor > rest) session.seek(rest);
      else go(rest);
    },
  };
}

/** Stores the answer to the question of a step, and tells the host if it is the first. */
function recordAnswer({ of, steps }: OpenRun, step: number, guess: Choice | undefined): void {
  const question = steps[step]?.question;
  const isFirst = answerKept(of, step) === undefined;
  keepAnswer(of, step, guess);
  if (!isFirst || question === undefined) return;
  const index = questionsOf({ steps: steps.slice(0, step) }).length;
  of.host?.onAnswer?.({ index, question, choice: guess && question.choices.indexOf(guess) });
}
