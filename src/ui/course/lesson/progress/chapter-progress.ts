/** Derives the learner's place in the chapters from the stored progress. */
import { type Activity, activitiesOf, type Chapter, COURSE_CHAPTERS } from '../../content/chapters/chapters.ts';
import { answersIn, COURSE_EDITION, editionOfFinish, isDone, type Progress } from './progress.ts';

export type ActivityStatus = 'new' | 'begun' | 'done';

export interface ChapterPlace {
  readonly chapter: Chapter;
  /** The id of the activity below which the learner reads on. Undefined at the top of the chapter. */
  readonly after?: string | undefined;
  /** The id of a section to show instead. */
  readonly section?: string | undefined;
}

/**
 * Returns the lesson of an earlier release that the learner left halfway, if the activity replaces it and is itself untouched.
 * Of several activities that replace one lesson, only the first resumes it.
 */
export function lessonToResume(progress: Progress, { id, kind, replaces }: Activity): Activity | undefined {
  if (replaces === undefined || id in progress || (progress[replaces] ?? 0) <= 0) return undefined;
  const first = COURSE_CHAPTERS.flatMap(activitiesOf).find((each) => each.replaces === replaces);
  return (first?.id ?? id) === id ? { kind, id: replaces } : undefined;
}

export function statusOf(progress: Progress, activity: Activity): ActivityStatus {
  const { id, replaces = id } = activity;
  if (isDone(progress, id) || isDone(progress, replaces)) return 'done';
  return id in progress || lessonToResume(progress, activity) !== undefined ? 'begun' : 'new';
}

/** Returns the activities that the chapter's progress counts. Those that were added after the learner had finished it are extra practice. */
export function countedActivities(progress: Progress, chapter: Chapter): readonly Activity[] {
  const all = activitiesOf(chapter);
  for (let edition = 1; edition < COURSE_EDITION; edition += 1) {
    const listed = all.filter(({ since = 1 }) => since <= edition);
    const wasFinished = (id: string): boolean => isDone(progress, id) && editionOfFinish(progress, id) <= edition;
    if (listed.length > 0 && listed.every(({ id, replaces = id }) => wasFinished(id) || wasFinished(replaces))) return listed;
  }
  return all;
}

export interface FirstAnswers {
  readonly right: number;
  readonly total: number;
}

/** Counts the questions that the learner has tried, and those that were right at the first try. */
export function firstAnswers(progress: Progress, activities: readonly Pick<Activity, 'id' | 'replaces'>[]): FirstAnswers {
  const ids = new Set(activities.flatMap(({ id, replaces = id }) => [id, replaces]));
  const answers = [...ids].flatMap((id) => answersIn(progress, id));
  return { right: answers.filter((answer) => answer === 'right').length, total: answers.length };
}

interface ChapterProgress {
  readonly status: ActivityStatus;
  readonly done: number;
  readonly total: number;
}

export function chapterProgress(progress: Progress, chapter: Chapter): ChapterProgress {
  const statuses = countedActivities(progress, chapter).map((each) => statusOf(progress, each));
  const done = statuses.filter((status) => status === 'done').length;
  const status = done === statuses.length ? 'done' : statuses.every((each) => each === 'new') ? 'new' : 'begun';
  return { status, done, total: statuses.length };
}

/** Returns the index of the furthest chapter begun. Earlier releases had another order, so their progress counts only up to a gap. */
function furthestChapter(progress: Progress): number {
  const own = COURSE_CHAPTERS.findLastIndex((chapter) => activitiesOf(chapter).some(({ id }) => id in progress));
  if (own >= 0) return own;
  const gap = COURSE_CHAPTERS.findIndex((chapter) => chapterProgress(progress, chapter).status === 'new');
  return (gap < 0 ? COURSE_CHAPTERS.length : gap) - 1;
}

/**
 * Returns the place before the first unfinished activity of the furthest chapter begun, so that a skipped challenge holds nobody back.
 * After the last chapter, skipped activities follow. Undefined if all are done.
 */
export function placeToContinue(progress: Progress): ChapterPlace | undefined {
  const furthest = furthestChapter(progress);
  for (const chapter of [...COURSE_CHAPTERS.slice(Math.max(0, furthest)), ...COURSE_CHAPTERS]) {
    const activities = countedActivities(progress, chapter);
    const open = activities.findIndex((each) => statusOf(progress, each) !== 'done');
    if (open >= 0) return { chapter, after: activities[open - 1]?.id };
  }
  return undefined;
}
