/** The kind of step that was chosen last: of this viewer alone, and remembered in this browser. */
import { oneOf, preference } from '#page/storage.ts';
import type { Session } from '#session';
import { STEP_KINDS, type StepKind, type StepSubject, stepSubject, stepTest } from '#view/time';

const KEY = 'flotilla/step-kind';

const stepKind = preference(KEY, oneOf(STEP_KINDS), 'moment');

export const useStepKind: () => StepKind = stepKind.use;
export const chosenKind: () => StepKind = stepKind.get;
export const chooseKind: (kind: StepKind) => void = stepKind.set;

/** One step of that kind; nothing when it is about something that is not selected. */
export function stepBy(session: Session, kind: StepKind, direction: 'forward' | 'back'): void {
  // The step is the user's own pause, so the run stays paused after a command.
  session.freeze();
  if (kind === 'moment') {
    if (direction === 'forward') void session.nextMoment();
    else session.previousMoment();
    return;
  }
  const happens = stepTest(kind, subjectOf(session));
  if (happens === undefined) return;
  if (direction === 'forward') void session.runUntil({ name: kind, happens });
  else session.runBack({ name: kind, happens });
}

function subjectOf(session: Session): StepSubject {
  return stepSubject(session.store.getState().selection);
}
