/** The texts of the course. They are not in the catalogue, so that they load with the code that shows them. */
import type { Language, Words } from '../catalogue.ts';
import { COURSE_EN } from '../en/course.ts';
import { withoutReferences } from '../references.ts';
import { COURSE_ZH } from '../zh/course.ts';

export type CourseText = Words<typeof COURSE_EN>;

export const COURSE_WORDS: Readonly<Record<Language, { readonly course: CourseText }>> = {
  en: withoutReferences({ course: COURSE_EN }),
  zh: withoutReferences({ course: COURSE_ZH }),
};
