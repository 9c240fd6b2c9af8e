/** The parts of a lecture that are copies of lessons. */
import { draftWithText, type LessonCopy } from '#page/work/lesson-copies.ts';
import { lessonDrafts } from '#ui/kit/stored-work.ts';
import type { Lecture, Part } from './lecture.ts';

/** Returns one entry for each part. */
export function copiesIn({ parts }: Lecture): readonly (LessonCopy | undefined)[] {
  return parts.map((part) => (part.type === 'own' ? { source: part.source, draft: part.id } : undefined));
}

/** Records the draft that has exactly the part's text, or that none has. Every part passes through here before it is added to a lecture. */
export function withDraft(part: Part): Part {
  return part.type === 'own' ? { ...part, id: draftWithText(lessonDrafts.list(), part.source) } : part;
}
