/**
 * Puts a lesson's run on the stage, unless that would discard the user's free play: the commands that they have added to the lesson's
 * script. Free play survives a reload, and a change to or from Present.
 */

import type { CourseRun, Scenario } from '#scenario';
import { isSameRun, lastCommonFrame, type Session } from '#session';
import type { FrameNumber } from '#sim';
import { allowsFreePlay, hasLinkedRun, type OpenLesson } from '../../state/open-lesson.ts';
import { openLessonRun } from './course-run.ts';

/** `scenario` is the lesson's script. */
type LessonRun = Pick<CourseRun, 'scenario' | 'file'>;

/** The lessons that have been on the stage since they were opened. */
const shownLessons = new WeakSet<OpenLesson>();

/**
 * Call this whenever a lesson appears at the frame `step`. It keeps the open run if that is the user's work on this lesson, and otherwise
 * opens the script. `isScriptOpen` says that the script need not be opened again.
 */
export async function showLesson(
  session: Session,
  lesson: OpenLesson,
  run: LessonRun,
  step: FrameNumber,
  isScriptOpen = false,
): Promise<void> {
  // A lesson that the user has just chosen begins afresh, whatever is on the stage.
  const mayContinue = (lesson.resumes === true || shownLessons.has(lesson)) && allowsFreePlay(lesson);
  shownLessons.add(lesson);
  if (mayContinue && isFreePlayOf(session, run)) {
    setWayBack(session, run, step);
  } else if (mayContinue && isOtherLinkedRun(session, lesson, run.scenario)) {
    session.store.setState({ notice: { code: 'other-lesson-run', detail: '' } });
    setWayBack(session, run, step);
  } else if (!isScriptOpen) {
    await openLessonRun(session, run, step);
  }
}

/** Returns true if the open run is the lesson's script with the user's own commands or comparison. */
function isFreePlayOf(session: Session, { scenario: script, file }: LessonRun): boolean {
  const { versus } = session.store.getState();
  const addsComparison = isSameRun(script, session.scenario()) && versus !== null && versus !== file.versus;
  return leadsBackTo(session, script) || addsComparison || addsCommands(script, session.scenario());
}

/** Returns true if `run` is `script` up to some frame, and has commands of its own after that. */
function addsCommands(script: Scenario, run: Scenario): boolean {
  const common = script.name === run.name ? lastCommonFrame(script, run) : -1;
  return common >= 0 && run.acts.some(({ after }) => after >= common);
}

/** Returns true if the lesson's address brought a run that differs from the script, as after the lesson has been edited. */
function isOtherLinkedRun(session: Session, lesson: OpenLesson, script: Scenario): boolean {
  return !isSameRun(script, session.scenario()) && hasLinkedRun(session, lesson, script);
}

/** Returns true if Back to the slide already opens this script. */
function leadsBackTo(session: Session, script: Scenario): boolean {
  const { original } = session.store.getState();
  return original !== null && isSameRun(original.scenario, script);
}

/** Makes Back to the slide open the lesson's script at `step`. */
function setWayBack(session: Session, { scenario, file }: LessonRun, step: FrameNumber): void {
  if (leadsBackTo(session, scenario) && session.store.getState().original?.step === step) return;
  session.setOriginal({ scenario, step, bookmarks: [], versus: file.versus });
}
