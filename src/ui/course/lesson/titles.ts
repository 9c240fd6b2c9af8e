/** What lessons are called, in the language of the page, and where they are found. */

import { type CourseId, type CourseRun, courseFile, saidIn } from '#scenario';
import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';
import type { OpenLesson } from '../../state/open-lesson.ts';

export function titleOf({ language }: Catalogue, { of, file }: Pick<CourseRun, 'of' | 'file'>): string {
  const { course } = COURSE_WORDS[language];
  // Learn numbers its chapters, so a built-in lesson shows no number of its own.
  const number = of.source === undefined ? undefined : file.course.lesson;
  return of.kind === 'practice' ? course.kinds.practice : course.title(number, saidIn(file.title, file, language));
}

/** Undefined: nothing follows. */
export function nextTitleOf(text: Catalogue, { next: of, of: open }: CourseRun & { readonly of: OpenLesson }): string | undefined {
  if (open.host !== undefined) return open.host.next?.title;
  if (of?.kind === 'practice') return COURSE_WORDS[text.language].course.another;
  const file = of && courseFile(of.id);
  return file && titleOf(text, { of, file });
}

/** Of a page that opens it; `open-lesson.ts` reads it. */
export function lessonLink({ kind, id }: CourseId): string {
  return `?lesson=${kind}/${id}`;
}
