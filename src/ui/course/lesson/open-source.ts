/** Opens a user's own lesson or challenge. */
import { currentRoute } from '#page/route.ts';
import { isChallenge, ownLessonId, readScenarioFile } from '#scenario';
import { openLesson } from '../../state/open-lesson.ts';
import type { LessonHost } from './lesson-host.ts';

/**
 * Opens `source` at its beginning, in place of any open lesson. If the text has an error, the lesson's area names it. The progress of the
 * built-in course is not touched. If the route already names the host's item, the lesson resumes in the same history entry.
 */
export function openLessonSource(source: string, host?: LessonHost): void {
  const read = readScenarioFile(source);
  const resumes = host !== undefined && currentRoute().parameters.item === host.item;
  openLesson(
    { ...ownLessonId(source, read.ok && isChallenge(read.file)), ...(host && { host }), ...(resumes && { resumes }) },
    { replace: resumes },
  );
}
