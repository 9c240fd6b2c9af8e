/** The items of an assignment that are copies of lessons. */
import { draftWithText, hasText, isCopyOf, type LessonCopy } from '#page/work/lesson-copies.ts';
import { lessonDrafts } from '#ui/kit/stored-work.ts';
import type { Assignment, Item } from '../core/index.ts';

/** Returns one entry for each item. */
export function copiesIn(assignment: Assignment | undefined): readonly (LessonCopy | undefined)[] {
  return assignment?.items.map((item) => (item.type === 'lesson' ? item : undefined)) ?? [];
}

/** The item keeps the points of the one that it replaces. */
export function lessonItem(source: string, replaced: Item | undefined): Item {
  const draft = draftWithText(lessonDrafts.list(), source);
  return { ...(replaced?.type === 'lesson' && replaced), type: 'lesson', source, draft };
}

/** Returns the position of the item that has this text, or is a copy of the draft that has it. */
export function positionOfLesson(assignment: Assignment, source: string): number | undefined {
  const drafts = lessonDrafts.list().filter((draft) => hasText(draft, source));
  const position = copiesIn(assignment).findIndex((copy) => copy && (hasText(copy, source) || drafts.some(({ id }) => isCopyOf(copy, id))));
  return position < 0 ? undefined : position;
}
