/** Opens a user's own lesson or challenge. */
import { isChallenge, ownLessonId, readScenarioFile } from '#scenario';
import { openLesson } from '../state/open-lesson.ts';
import type { LessonHost } from './lesson-host.ts';

export type { FirstAnswer, LessonHost } from './lesson-host.ts';

/**
 * Opens `source` at its beginning, in place of any open lesson. If the text has an error, the lesson's area names it. The progress of the
 * built-in course is not touched. A lesson with a host stays out of the address, so after a reload the host must open it again.
 */
export function openLessonSource(source: string, host?: LessonHost): void {
  const read = readScenarioFile(source);
  openLesson({ ...ownLessonId(source, read.ok && isChallenge(read.file)), ...(host && { host }) });
}
