/** Tells the author that a lecture or an assignment holds an outdated copy of a lesson. */
import type { ReactNode } from 'react';
import { Drafts, titleOf } from '#page/work/drafts.ts';
import { LESSON_DRAFT, type LessonCopy, type LessonDraft, lessonsOf } from '#page/work/lesson-copies.ts';
import { useWorkStore, workStore } from '#page/work/store.ts';
import { Alert } from '../controls/screens/section.tsx';
import { useWords } from '../feature-text.ts';
import { COPY_WORDS } from './text/index.ts';

type Copies = readonly (LessonCopy | undefined)[];

export const lessonDrafts = new Drafts(workStore, LESSON_DRAFT);

/** Returns the edited lesson of each copy that is outdated, and renders again when a draft changes. */
export function useEditedLessons(copies: Copies): readonly (LessonDraft | undefined)[] {
  useWorkStore();
  return lessonsOf(lessonDrafts.list(), copies).map((lesson) => (lesson?.isOutdated ? lesson : undefined));
}

/** The notice outside the editor. */
export function OutdatedCopies({ copies }: { readonly copies: Copies }): ReactNode {
  const { copies: words, screen } = useWords(COPY_WORDS);
  const sentences = new Set(useEditedLessons(copies).flatMap((lesson) => (lesson ? words.differs(titleOf(lesson.source)) : [])));
  return sentences.size > 0 && <Alert data-paper="no">{screen.sentences([...sentences, words.remedy])}</Alert>;
}
