/** A lesson being taken: where the run rests at each step, and what comes next. Pure: the screen keeps a `Place` and plays to its frame. */

import type { FrameNumber, RunOptions } from '#sim';
import { wordDecisions } from '../decision/choices.ts';
import type { Choice } from '../file/lesson.ts';
import type { ScenarioFile } from '../file/read.ts';
import { type FileRun, type LessonStep, playScenarioFile, type RunTrouble } from '../file/run.ts';
import type { Act } from '../scenario.ts';
import { COURSE, type CourseId, courseFile } from './library.ts';

export interface CourseRun extends FileRun {
  readonly of: CourseId;
  readonly file: ScenarioFile;
  readonly next: CourseId | undefined;
  /** In a user's lesson: the generated questions that no longer fit the run. */
  readonly misfits?: readonly RunTrouble[];
}

export interface Place {
  /** The number of steps: the end, with what comes next. */
  readonly step: number;
  /** The learner has done what this step asks for. */
  readonly hasActed: boolean;
  /** How the question before was answered; undefined: it was not. */
  readonly guess?: Choice | undefined;
}

export const placeAt = (step: number): Place => ({ step, hasActed: false });

/** Plays a file of the course in pieces, in that language; undefined: there is no such file. */
export function* playCourse(id: string, language: string, options?: RunOptions): Generator<FrameNumber, CourseRun | undefined> {
  const file = courseFile(id);
  const kind = COURSE.find((each) => each.id === id)?.kind;
  if (file === undefined || kind === undefined) return undefined;
  const run = yield* playScenarioFile(file, options);
  const { next } = file.course;
  return {
    ...run,
    of: { id, kind },
    file,
    steps: wordDecisions(
      run.steps.map((step) => stepIn(step, file, language)),
      language,
    ),
    next: next === undefined ? undefined : { kind: 'lessons', id: next },
  };
}

/** A text of the file in that language. */
export function saidIn(text: string, { zh }: Pick<ScenarioFile, 'zh'>, language: string): string {
  return (language === 'zh' && zh.get(text)?.[0]) || text;
}

export function stepIn(step: LessonStep, file: ScenarioFile, language: string): LessonStep {
  if (language !== 'zh') return step;
  const { name, note, you, question } = step;
  const said = (text: string) => saidIn(text, file, language);
  const choices = question?.choices.map((choice) => ({ ...choice, text: said(choice.text), reply: said(choice.reply) })) ?? [];
  return {
    ...step,
    name: said(name),
    note: file.zh.get(name)?.[1] ?? note,
    ...(you && { you: { ...you, text: said(you.text) } }),
    ...(question && { question: { ...question, text: said(question.text), choices } }),
  };
}

/** The frame at which the run waits for the learner. */
export function restOf(steps: readonly LessonStep[], { step, hasActed }: Place): FrameNumber {
  const at = steps[step] ?? steps.at(-1);
  if (at?.you !== undefined && !hasActed && step < steps.length) return at.you.frame;
  return at?.question?.frame ?? at?.frame ?? 0;
}

/** Where the learner comes to by going on, by acting, or by answering. */
export function placeAfter(steps: readonly LessonStep[], { step, hasActed }: Place, guess?: Choice): Place {
  const { you, question } = steps[step] ?? {};
  if (you !== undefined && question !== undefined && !hasActed) return { step, hasActed: true };
  return { step: Math.min(step + 1, steps.length), hasActed: false, guess };
}

/** The command that this step leaves to the learner. */
export function wantedAct({ scenario, steps }: CourseRun, { step, hasActed }: Place): Act | undefined {
  const you = steps[step]?.you;
  return you === undefined || hasActed ? undefined : scenario.acts.find(({ after }) => after >= you.frame);
}
