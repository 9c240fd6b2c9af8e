/**
 * What has been done of the course, on this device only. By the name of each lesson the step reached; once it has been taken to the end, or solved,
 * that step less than -1: -1 is the first again, -3 the third. By `name/step` how its question was answered; by `round/TOPIC` the number of the last round begun,
 * and by `decision/KIND` that this kind was right at the first try. By `edition/name` the edition in which it was first finished, unless that is 1.
 * A proof's question has its rule's id in place of a step, and `solved/name/RULE` once it has been answered correctly.
 */

import { DONE, EDITION_PREFIX, type Progress } from '#page/work/progress.ts';
import type { Choice, CourseId, Decision } from '#scenario';
import { type DecisionKind, ROLE_KINDS, type RoundRole, type RoundTopic, readRoundId } from '#scenario';
import { storedProgress as course } from '../../../state/stored-progress.ts';
import { ownProgress, writeOwnProgress } from './own-progress.ts';

/** A release that adds activities to a chapter raises this, and gives them that number as `since`. Edition 1 ended with version 1.3.0. */
export const COURSE_EDITION = 2;

const PRACTICE = 'practice';
const ANSWERS = ['shown', 'guessed', 'right'] as const;
type Answer = (typeof ANSWERS)[number];

export type { Progress };

export const useProgress: () => Progress = course.use;

/** The steps of a user's own lesson, and of a round without a topic, are not part of the course's progress. */
function isInCourse({ source, kind, id }: CourseId): boolean {
  return source === undefined && kind !== 'harm' && (kind !== 'decide' || readRoundId(id)?.isDrill === true);
}

function progressIn(of: CourseId): Progress {
  return isInCourse(of) ? course.get() : ownProgress(of);
}

function record(of: CourseId, key: string, value: number): void {
  if (isInCourse(of)) course.update((progress) => ({ ...progress, [key]: value }));
  else writeOwnProgress(of, { ...ownProgress(of), [key]: value });
}

/** To the end, or solved, at least once. */
export function isDone(of: Progress, id: string): boolean {
  return (of[id] ?? 0) < 0;
}

export function editionOfFinish(progress: Progress, id: string): number {
  return progress[EDITION_PREFIX + id] ?? 1;
}

/** A challenge is begun with the player's first command. */
export function isBegun(of: CourseId): boolean {
  return of.id in progressIn(of);
}

/** The step to go on with; what was taken to the end begins anew. */
export function stepReached(of: CourseId): number {
  const { id, kind } = of;
  const step = progressIn(of)[id] ?? 0;
  return kind === PRACTICE ? 0 : step < 0 ? DONE - step : step;
}

export function reach(of: CourseId, step: number, isEnd: boolean): void {
  const { id, kind } = of;
  if (kind === 'decide') enterRound(id, step);
  if (kind === PRACTICE) return;
  if (isEnd && isInCourse(of) && !isDone(course.get(), id)) record(of, EDITION_PREFIX + id, COURSE_EDITION);
  record(of, id, isEnd ? DONE : isDone(progressIn(of), id) ? DONE - step : step);
}

/** Makes a round the current one of its topic. A finished round that is begun again gets new first tries. */
function enterRound(id: string, step: number): void {
  const round = readRoundId(id);
  if (!round?.isDrill) return;
  course.update((progress) => {
    const isRepeated = step === 1 && progress[id] === DONE;
    const kept = Object.entries(progress).filter(([key]) => !isRepeated || !key.startsWith(`${id}/`));
    return { ...Object.fromEntries(kept), [`round/${round.topic}`]: round.seed };
  });
}

/** `guess`: undefined where the answer was only looked at. */
export function keepAnswer(of: CourseId, step: number, guess: Choice | undefined): void {
  if (of.kind === PRACTICE) return;
  const answer: Answer = guess === undefined ? 'shown' : guess.isRight ? 'right' : 'guessed';
  record(of, `${of.id}/${step}`, ANSWERS.indexOf(answer));
}

export function answerKept(of: CourseId, step: number | string): Answer | undefined {
  return ANSWERS[progressIn(of)[`${of.id}/${step}`] ?? DONE];
}

/** Returns the stored answers to all questions of one activity. */
export function answersIn(progress: Progress, id: string): readonly Answer[] {
  return Object.entries(progress).flatMap(([key, value]) => (key.startsWith(`${id}/`) ? (ANSWERS[value] ?? []) : []));
}

/** Stores the result of a decision, unless it has been tried before. `mastered`: the kind to tick in Learn. */
export function keepFirstTry(of: CourseId, step: number | string, isRight: boolean, mastered: DecisionKind | undefined): void {
  if (answerKept(of, step) !== undefined) return;
  record(of, `${of.id}/${step}`, ANSWERS.indexOf(isRight ? 'right' : 'guessed'));
  if (of.kind === 'decide' && mastered) course.update((progress) => ({ ...progress, [`decision/${mastered}`]: 1 }));
}

/** Returns the kind that a decision can tick in Learn. Some of a leader's kinds also occur to a candidate, and then tick nothing. */
export function kindToMaster({ kind, state }: Pick<Decision, 'kind' | 'state'>): DecisionKind | undefined {
  return ROLE_KINDS.leader.includes(kind) && state.role !== 'leader' ? undefined : kind;
}

export function masteredKinds(progress: Progress, role: RoundRole): readonly DecisionKind[] {
  return ROLE_KINDS[role].filter((kind) => progress[`decision/${kind}`] === 1);
}

/** Returns the half-done round of a topic, or else the next one that is not finished. */
export function nextRound(progress: Progress, topic: RoundTopic): CourseId {
  let seed = progress[`round/${topic}`] ?? 1;
  while (progress[`${topic}-${seed}`] === DONE) seed += 1;
  const id = `${topic}-${seed}`;
  return { kind: 'decide', id: readRoundId(id) === undefined ? `${topic}-1` : id };
}

export function hasProgress(progress: Progress = course.get()): boolean {
  return Object.keys(progress).length > 0;
}

export function forgetProgress(): void {
  course.set(undefined);
}
