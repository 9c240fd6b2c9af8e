/** An assignment ready to be answered or graded: its lessons are played, and its questions have keys. */
import {
  type CourseRun,
  type FileProblem,
  loadLessonOptions,
  type ProgramLoader,
  type Question,
  questionsOf,
  type RunOptions,
  type RunTrouble,
  runLesson,
} from '#scenario';
import { finish, mixText } from '#sim';
import { fingerprintOf, studentKey } from './documents.ts';
import type { Assignment, ChangeItem, Item, LogsItem, Result } from './format.ts';
import { generateQuestion, type LogQuestion } from './log-question.ts';

/** One point of the score. `key` is `ITEM.QUESTION`, both counted from 1. */
export type Task = { readonly key: string } & (
  | { readonly type: 'choice'; readonly question: Question }
  | { readonly type: 'challenge'; readonly source: string; readonly run: CourseRun; readonly options: RunOptions }
  | { readonly type: 'logs'; readonly item: LogsItem }
  | { readonly type: 'change'; readonly item: ChangeItem; readonly text: string }
);

export interface Section {
  readonly item: Item;
  /** The title of a lesson or challenge; empty for other items. */
  readonly title: string;
  readonly tasks: readonly Task[];
}

export interface Worksheet {
  readonly assignment: Assignment;
  readonly fingerprint: string;
  readonly sections: readonly Section[];
  readonly tasks: readonly Task[];
}

/** A lesson of the assignment does not play. */
export class BrokenLessonError extends Error {
  /** Counted from 1. */
  readonly item: number;
  readonly line: number;

  constructor(item: number, problem: FileProblem | RunTrouble | undefined) {
    super(`Item ${item} of the assignment has an error in line ${problem?.line}: ${problem?.code}.`);
    this.item = item;
    this.line = problem?.line ?? 1;
  }
}

/** Throws BrokenLessonError. */
export async function worksheetOf(assignment: Assignment, language: string, loadProgram: ProgramLoader): Promise<Worksheet> {
  const sections: Section[] = [];
  for (const item of assignment.items) sections.push(await sectionOf(item, sections.length + 1, language, loadProgram));
  return { assignment, fingerprint: fingerprintOf(assignment), sections, tasks: sections.flatMap(({ tasks }) => tasks) };
}

/** `number`: the item's position, from 1. Throws BrokenLessonError. */
export async function sectionOf(item: Item, number: number, language: string, loadProgram: ProgramLoader): Promise<Section> {
  const key = (index: number): string => `${number}.${index + 1}`;
  if (item.type === 'logs') {
    return { item, title: '', tasks: Array.from({ length: item.count }, (_, i) => ({ type: 'logs', key: key(i), item })) };
  }
  if (item.type === 'change') {
    return { item, title: '', tasks: [{ type: 'change', key: key(0), item, text: (language === 'zh' && item.zh) || item.text }] };
  }
  const { source } = item;
  const options = await loadLessonOptions(source, loadProgram);
  const played = runLesson(source, language, options);
  if (!played.ok) throw new BrokenLessonError(number, played.problems[0] ?? played.trouble);
  const run = { ...played.run, frames: [] };
  const tasks: readonly Task[] =
    run.start === undefined
      ? questionsOf(run).map((question, i) => ({ type: 'choice', key: key(i), question }))
      : [{ type: 'challenge', key: key(0), source, run, options }];
  return { item, title: run.scenario.name, tasks };
}

/** The student's own variant of a generated question. */
export function variantOf({ fingerprint }: Worksheet, { key, item }: Task & { type: 'logs' }, student: string): LogQuestion {
  return generateQuestion(item, finish(mixText(0, `${fingerprint} ${key} ${studentKey(student)}`)));
}

export function emptyResult({ fingerprint, assignment: { title } }: Worksheet, student: string, name: string): Result {
  return { format: 'flotilla-result', version: 1, assignment: fingerprint, title, student, name, answers: {}, solutions: {} };
}
