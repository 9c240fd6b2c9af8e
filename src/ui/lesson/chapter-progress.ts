/** Derives the learner's place in the chapters from the stored progress. */
import { type Activity, activitiesOf, type Chapter, COURSE_CHAPTERS } from './chapters.ts';
import { isDone, type Progress } from './progress.ts';

export type ActivityStatus = 'new' | 'begun' | 'done';

export interface ChapterPlace {
  readonly chapter: Chapter;
  /** The id of the activity below which the learner reads on. Undefined at the top of the chapter. */
  readonly after?: string | undefined;
}

export function statusOf(progress: Progress, { id, replaces = id }: Activity): ActivityStatus {
  if (isDone(progress, id) || isDone(progress, replaces)) return 'done';
  return id in progress || replaces in progress ? 'begun' : 'new';
}

/**
 * Returns the place before the first unfinished activity of the furthest chapter begun, so that a skipped challenge holds nobody back.
 * After the last chapter, skipped activities follow. Undefined if all are done.
 */
export function placeToContinue(progress: Progress): ChapterPlace | undefined {
  const furthest = COURSE_CHAPTERS.findLastIndex((chapter) => activitiesOf(chapter).some((each) => statusOf(progress, each) !== 'new'));
  for (const chapter of [...COURSE_CHAPTERS.slice(Math.max(0, furthest)), ...COURSE_CHAPTERS]) {
    const activities = activitiesOf(chapter);
    const open = activities.findIndex((each) => statusOf(progress, each) !== 'done');
    if (open >= 0) return { chapter, after: activities[open - 1]?.id };
  }
  return undefined;
}
