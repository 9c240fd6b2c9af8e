/** The items of an assignment that are copies of lessons. */
import { draftWithText, type LessonCopy, lessonsOf } from '#page/work/lesson-copies.ts';
import { lessonDrafts } from '#ui/kit/stored-work.ts';
import type { Assignment, Item } from '../core/index.ts';

/** Returns one entry for each item. */
export function copiesIn(assignment: Assignment | undefined): readonly (LessonCopy | undefined)[] {
  return assignment?.items.map((item) => (item.type === 'lesson' ? item : undefined)) ?? [];
}

/** The item keeps the points of the one that it replaces. */
export function lessonItem(source: string, replaced: Item | undefined): Item {
  const draft = draftWithText(lessonDrafts.list(), source);
  return { ...(replaced?.type === 'lesson' && replaced), type: 'lesson', source, ...(draft && { draft }) };
}

/** Returns the position of the item that is a copy of the lesson with this text. A text that no draft has counts as a draft of its own. */
export function positionOfLesson(assignment: Assignment, source: string): number | undefined {
  const drafts = lessonDrafts.list();
  const id = draftWithText(drafts, source);
  const added = { id: id ?? '', source };
  const position = lessonsOf(id === undefined ? [added] : drafts, copiesIn(assignment)).findIndex((lesson) => lesson?.id === added.id);
  return position < 0 ? undefined : position;
}
