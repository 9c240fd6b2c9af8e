/** Decides whether a lesson that is shown again continues the user's free play. */

import type { CourseRun, Scenario } from '#scenario';
import { isSameRun, lastCommonFrame, type Session } from '#session';
import type { FrameNumber } from '#sim';
import { allowsFreePlay, hasLinkedRun, type OpenLesson } from '../../state/open-lesson.ts';

const begunLessons = new WeakSet<OpenLesson>();

/**
 * Call it when a lesson is shown at the frame `step`. Returns true if the open run is its free play, which survives a reload and a change
 * to or from Present. So is any other run that came with the lesson's address; a notice then says that it differs.
 */
export function continuesFreePlay(
  session: Session,
  lesson: OpenLesson,
  { scenario: script, file }: Pick<CourseRun, 'scenario' | 'file'>,
  step: FrameNumber,
): boolean {
  const continues = lesson.resumes === true || begunLessons.has(lesson);
  begunLessons.add(lesson);
  if (!continues || !allowsFreePlay(lesson)) return false;
  const { original, versus } = session.store.getState();
  const isScript = isSameRun(script, session.scenario());
  const addsComparison = isScript && versus !== null && versus !== file.versus;
  const isOwnOriginal = original !== null && isSameRun(original.scenario, script);
  if (!isOwnOriginal && !addsComparison && !addsCommands(script, session.scenario())) {
    if (isScript || !hasLinkedRun(session, lesson, script)) return false;
    session.store.setState({ notice: { code: 'other-lesson-run', detail: '' } });
  }
  if (!isOwnOriginal || original.step !== step) session.setOriginal({ scenario: script, step, bookmarks: [], versus: file.versus });
  return true;
}

/** Returns true if `run` is `script` up to some frame, and has commands of its own after that. */
function addsCommands(script: Scenario, run: Scenario): boolean {
  const common = script.name === run.name ? lastCommonFrame(script, run) : -1;
  return common >= 0 && run.acts.some(({ after }) => after >= common);
}
