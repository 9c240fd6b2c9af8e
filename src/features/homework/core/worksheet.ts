/** An assignment ready to be answered or graded: its lessons are played, and its questions have keys. */
import { Random } from '#raft';
import {
  type CourseRun,
  type DecisionKind,
  type FileProblem,
  type GeneratedDecision,
  generateDecision,
  generatePitfall,
  HOMEWORK_KINDS,
  type LessonStep,
  loadLessonOptions,
  loadRunOptions,
  logsOfFrame,
  type ProgramLoader,
  type Question,
  ROUND_CLUSTER,
  type RunOptions,
  type RunTrouble,
  runLesson,
  shuffled,
} from '#scenario';
import { finish, type GivenLogs, mixText } from '#sim';
import { fingerprintOf, studentKey } from './documents.ts';
import {
  type Assignment,
  type ChangeItem,
  type Item,
  type LogsItem,
  type QuestionIdentity,
  type Questions,
  type Result,
  withQuestions,
} from './format.ts';
import { generateQuestion, type LogQuestion } from './log-question.ts';
import { changeIdentity, decisionIdentity, lessonIdentities, logsIdentity } from './question-identity.ts';

/** A lesson's question, with what a printed sheet shows in place of the stage. */
interface LessonQuestion {
  readonly question: Question;
  /** All scenes of the lesson, and the index of the one that asks the question. */
  readonly steps: readonly LessonStep[];
  readonly position: number;
  /** The text of the scene that answers it. */
  readonly explanation: string;
  /** Absent if the cluster's state cannot be written as given logs, or if all logs are empty. */
  readonly logs: GivenLogs | undefined;
  /** The question is asked about given logs before anything has happened to them. */
  readonly isAboutGivenLogs: boolean;
}

type Content =
  | ({ readonly type: 'choice' } & LessonQuestion)
  | { readonly type: 'challenge'; readonly source: string; readonly run: CourseRun; readonly options: RunOptions }
  | { readonly type: 'logs'; readonly item: LogsItem }
  | { readonly type: 'decision'; readonly kind: DecisionKind; readonly isPitfall: boolean; readonly options: RunOptions }
  | { readonly type: 'change'; readonly item: ChangeItem; readonly text: string };

/** One question or challenge. `key` is `ITEM.QUESTION`, both counted from 1. */
export type Task = { readonly key: string; readonly points: number; readonly identity: QuestionIdentity } & Content;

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
  /** The tasks' identities, by key. */
  readonly questions: Questions;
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
  const fingerprint = fingerprintOf(assignment);
  for (const item of assignment.items) sections.push(await sectionOf(item, sections.length + 1, language, loadProgram, fingerprint));
  const tasks = sections.flatMap((section) => section.tasks);
  return { assignment, fingerprint, sections, tasks, questions: Object.fromEntries(tasks.map(({ key, identity }) => [key, identity])) };
}

/** `number`: the item's position, from 1. Throws BrokenLessonError. */
export async function sectionOf(
  item: Item,
  number: number,
  language: string,
  loadProgram: ProgramLoader,
  fingerprint = '',
): Promise<Section> {
  const section = (title: string, contents: readonly Content[], identities: readonly QuestionIdentity[]): Section => {
    const points = (item.points ?? contents.length) / contents.length;
    return {
      item,
      title,
      tasks: contents.map((content, at) => ({
        ...content,
        key: `${number}.${at + 1}`,
        points,
        identity: identities[at] as QuestionIdentity,
      })),
    };
  };
  if (item.type === 'logs') {
    const origin = item.variants ?? `${fingerprint} ${number}`;
    const identities = Array.from({ length: item.count }, (_, at) => logsIdentity(item, `${origin}.${at + 1}`));
    return section('', Array(item.count).fill({ type: 'logs', item }), identities);
  }
  if (item.type === 'decisions') {
    const origin = item.variants ?? `${fingerprint} ${number}`;
    const options = await loadRunOptions({ cluster: ROUND_CLUSTER }, loadProgram);
    const kinds = HOMEWORK_KINDS[item.role];
    return section(
      '',
      kinds.map((kind) => ({ type: 'decision', kind, isPitfall: item.role === 'pitfalls', options })),
      kinds.map((kind, at) => decisionIdentity(item.role === 'pitfalls' ? `pitfall ${kind}` : kind, `${origin}.${at + 1}`)),
    );
  }
  if (item.type === 'change')
    return section('', [{ type: 'change', item, text: (language === 'zh' && item.zh) || item.text }], [changeIdentity(item)]);
  const { source } = item;
  const options = await loadLessonOptions(source, loadProgram);
  const playIn = (chosen: string): CourseRun => {
    const played = runLesson(source, chosen, options);
    if (!played.ok) throw new BrokenLessonError(number, played.problems[0] ?? played.trouble);
    return played.run;
  };
  const run = playIn(language);
  return section(
    run.scenario.name,
    run.start === undefined ? lessonQuestions(run) : [{ type: 'challenge', source, run: { ...run, frames: [] }, options }],
    lessonIdentities(source, language === 'en' ? run : playIn('en')),
  );
}

function lessonQuestions({ steps, frames, scenario }: CourseRun): readonly Content[] {
  const { given } = scenario.cluster;
  return steps.flatMap(({ question }, at): readonly Content[] => {
    const frame = question && frames[question.frame];
    if (question === undefined) return [];
    const state = frame && logsOfFrame(frame, given);
    const logs = state?.ok && state.logs.some(({ entries }) => entries.length > 0) ? state.logs : undefined;
    const isAboutGivenLogs = given !== undefined && logs !== undefined && ['origin', 'boot'].includes(frame?.event.type ?? '');
    return [{ type: 'choice', question, steps, position: at, explanation: steps[at + 1]?.note ?? '', logs, isAboutGivenLogs }];
  });
}

/** True for a question to which the page adds a premise. Releases up to 2.0.0 asked it without. */
export function hasAddedPremise(task: Task | undefined): boolean {
  return task?.type === 'choice' && task.question.writtenText !== undefined;
}

/** A worksheet that asks a generated question, or a result that has answered it. */
type Variants = { readonly questions?: Questions | undefined };

function seedOf({ questions }: Variants, { key, identity }: Task, student: string): number {
  return finish(mixText(0, `${questions?.[key]?.variant ?? identity.variant} ${studentKey(student)}`));
}

/** The student's own variant of a question about logs. */
export function variantOf(variants: Variants, task: Task & { type: 'logs' }, student: string): LogQuestion {
  return generateQuestion(task.item, seedOf(variants, task, student));
}

/** The student's own decision, from a run that is played for it. */
export function decisionOf(variants: Variants, task: Task & { type: 'decision' }, student: string): GeneratedDecision {
  const generate = task.isPitfall ? generatePitfall : generateDecision;
  return generate(task.kind, seedOf(variants, task, student), task.options);
}

/** A section's tasks as the student gets them. Decisions are shuffled, because their position would tell their kind. */
export function tasksInOrder({ item, tasks }: Section, student: string): readonly Task[] {
  return item.type === 'decisions' ? shuffled(tasks, new Random(seedOf({}, tasks[0] as Task, student), 1)) : tasks;
}

/** Only the result of an assignment of version 3 or later describes its questions, which the earliest releases cannot grade. */
export function emptyResult(
  { fingerprint, questions, assignment: { title, version, seed } }: Worksheet,
  student: string,
  name: string,
): Result {
  const result: Result = {
    format: 'flotilla-result',
    version: 1,
    assignment: fingerprint,
    title,
    student,
    name,
    answers: {},
    solutions: {},
  };
  return version < 3 ? result : withQuestions(result, seed, questions);
}
