/** The address that opens a lesson or a challenge. */
import { type CourseId, encodeLessonLink, encodeLink } from '#scenario';
import type { Session } from '#session';
import { showsOtherRun } from '../../state/open-lesson.ts';
import { addressOf, momentAddress, type View } from './moment.ts';

/** `withAttempt`: a challenge opens with the player's commands, at the step shown, and is judged again there. */
export async function lessonAddress(session: Session, lesson: CourseId, view: View, withAttempt: boolean): Promise<string> {
  const { id, kind, source } = lesson;
  const hasRun = withAttempt && kind === 'challenges';
  if (hasRun && showsOtherRun()) return momentAddress(session, view);
  if (source === undefined) {
    const named = { ...view, lesson: `${kind}/${id}` };
    return hasRun ? momentAddress(session, named) : addressOf('', named);
  }
  if (!hasRun) return addressOf(await encodeLessonLink(source), view);
  const content = { scenario: session.scenario(), step: session.store.getState().cursor, lesson: { source, isChallenge: true } };
  return addressOf(await encodeLink(content, () => undefined), view);
}
