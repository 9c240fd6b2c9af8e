/** Tells the author that a lecture or an assignment holds an outdated copy of a lesson. */
import type { ReactNode } from 'react';
import { Drafts, titleOf } from '#page/work/drafts.ts';
import { LESSON_DRAFT, type LessonCopy, type LessonDraft, lessonsOf } from '#page/work/lesson-copies.ts';
import { useWorkStore, workStore } from '#page/work/store.ts';
import type { Words } from '#view/text';
import { Alert } from '../controls/screens/section.tsx';
import { useWords } from '../feature-text.ts';

type Copies = readonly (LessonCopy | undefined)[];

const EN = {
  differs: (title: string): string => `Your lesson “${title}” in Teach differs from the copy that is used here.`,
  remedy: 'To replace the copy, choose “Use the edited lesson” in the editor.',
  update: 'Use the edited lesson',
};

const ZH: Words<typeof EN> = {
  differs: (title) => `你在“教学”中的课程“${title}”与这里使用的副本不同。`,
  remedy: '如需替换副本，请在编辑器中选择“改用修改后的课程”。',
  update: '改用修改后的课程',
};

export const COPY_WORDS = { en: { copies: EN }, zh: { copies: ZH } };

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
