/** Lesson drafts in the work store. */
import { type DraftKind, Drafts, draftKind } from '#page/work/drafts.ts';
import type { WorkStore } from '#page/work/store.ts';

export const DRAFT_PREFIX = 'flotilla/draft/';

export const LESSON_DRAFT: DraftKind = draftKind(DRAFT_PREFIX);

export class LessonDrafts extends Drafts {
  constructor(store: WorkStore) {
    super(store, LESSON_DRAFT);
  }
}
