/**
 * What has been done of the course, on this device only. By the name of each lesson the step reached; once it has been taken to the end, or solved,
 * that step less than -1: -1 is the first again, -3 the third. By `name/step` how its question was answered; by `practice` the last exercise.
 */
import { json, preference } from '#page/storage.ts';
import type { Choice, CourseId } from '#scenario';
import { ownProgress, validProgress, writeOwnProgress } from './own-progress.ts';

const KEY = 'flotilla/course';
const DONE = -1;
const PRACTICE = 'practice';
const ANSWERS = ['shown', 'guessed', 'right'] as const;
export type Answer = (typeof ANSWERS)[number];

export type Progress = Readonly<Record<string, number>>;

const course = preference(KEY, json(validProgress), {});

export const useProgress: () => Progress = course.use;

/** A user's own lesson never reads or writes the progress of the course. */
function progressIn(of: CourseId): Progress {
  return of.source === undefined ? course.get() : ownProgress(of);
}

function record(of: CourseId, key: string, value: number): void {
  if (of.source === undefined) course.update((progress) => ({ ...progress, [key]: value }));
  else writeOwnProgress(of, { ...ownProgress(of), [key]: value });
}

/** To the end, or solved, at least once. */
export function isDone(of: Progress, id: string): boolean {
  return (of[id] ?? 0) < 0;
}

/** The step to go on with; what was taken to the end begins anew. */
export function stepReached(of: CourseId): number {
  const { id, kind } = of;
  const step = progressIn(of)[id] ?? 0;
  return kind === PRACTICE ? 0 : step < 0 ? DONE - step : step;
}

export function reach(of: CourseId, step: number, isEnd: boolean): void {
  const { id, kind } = of;
  if (kind === PRACTICE) record(of, PRACTICE, Number(id));
  else record(of, id, isEnd ? DONE : isDone(progressIn(of), id) ? DONE - step : step);
}

/** `guess`: undefined where the answer was only looked at. */
export function keepAnswer(of: CourseId, step: number, guess: Choice | undefined): void {
  if (of.kind === PRACTICE) return;
  const answer: Answer = guess === undefined ? 'shown' : guess.isRight ? 'right' : 'guessed';
  record(of, `${of.id}/${step}`, ANSWERS.indexOf(answer));
}

export function answerKept(of: CourseId, step: number): Answer | undefined {
  return ANSWERS[progressIn(of)[`${of.id}/${step}`] ?? DONE];
}

export function nextExercise(): CourseId {
  return { kind: PRACTICE, id: `${(course.get()[PRACTICE] ?? 0) + 1}` };
}

export function forgetProgress(): void {
  course.set({});
}
