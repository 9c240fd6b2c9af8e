/** The sections of a chapter, as its contents list them. An id is the value of the parameter `section`. */

import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';
import type { Activity, Chapter } from '../content/chapters/chapters.ts';
import { courseSection } from '../content/chapters/sections.ts';

interface ListedSection {
  readonly id: string;
  readonly title: string;
}

interface OptionalSection extends ListedSection {
  readonly about: string;
  readonly activities: readonly Activity[];
}

export function optionalSections({ language }: Catalogue, { practice = [], misconceptions }: Chapter): readonly OptionalSection[] {
  const { course: words } = COURSE_WORDS[language];
  const sections = [
    { id: 'extra-practice', title: words.extraPractice, about: words.aboutExtraPractice, activities: practice },
    { id: 'misconceptions', title: words.kinds.misconceptions, about: words.aboutMisconceptions, activities: misconceptions },
  ];
  return sections.filter(({ activities }) => activities.length > 0);
}

export function listedSections(text: Catalogue, chapter: Chapter): readonly ListedSection[] {
  const explanations = chapter.parts.filter(({ kind }) => kind === 'explanation');
  return [...explanations.map(({ id }) => ({ id, title: courseSection(id, text.language).title })), ...optionalSections(text, chapter)];
}
