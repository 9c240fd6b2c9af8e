/** A lesson as it is played on the page, for tests. */
import { WITH_PROGRAMS } from '../programs.testkit.ts';
import { type CourseRun, playCourse } from './taking.ts';

export function lessonPlayed(id: string, language = 'en'): CourseRun {
  const pieces = playCourse(id, language, WITH_PROGRAMS);
  for (;;) {
    const { done, value } = pieces.next();
    if (done && value !== undefined) return value;
    if (done) throw new Error(id);
  }
}
