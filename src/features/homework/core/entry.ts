/** Turns one received file or link into its marks, or into the reason why it has none. It keeps marks and links, never runs. */
import type { InputProblem } from '#input';
import { plainOf } from '#scenario';
import { type DocumentProblem, isResult, type ReadDocument } from './documents.ts';
import { type Mark, marksOf, scoreOf } from './marks.ts';
import { pairPossibleQuestions } from './question-identity.ts';
import { type ChangedQuestion, carryResult, type Versions } from './versions.ts';
import type { Worksheet } from './worksheet.ts';

type UnsearchedFormat = 'pdf' | 'picture' | 'binary';

interface ReceivedFile {
  /** The file's path, followed by a number if the file has several links. */
  readonly source: string;
  /** The bytes of a possible class list. */
  readonly table?: Uint8Array;
  /** The table is not Unicode, and was accepted by a release that guessed its encoding. */
  readonly isLegacyTable?: boolean;
}

export type Received = ReceivedFile &
  (
    | ReadDocument
    | { readonly ok: false; readonly unreadable: InputProblem }
    | { readonly ok: false; readonly notSearched: UnsearchedFormat }
    | { readonly ok: false; readonly failure: string }
  );

export type Rejection = { readonly source: string } & (
  | { readonly kind: 'damaged'; readonly problem: DocumentProblem }
  | { readonly kind: 'unreadable'; readonly problem: InputProblem }
  | { readonly kind: 'not-searched'; readonly format: UnsearchedFormat }
  /** Reading or replaying threw an error. */
  | { readonly kind: 'failed'; readonly detail: string }
  /** `first`: the file that counts. `score`: what this one would have got. */
  | {
      readonly kind: 'duplicate';
      readonly student: string;
      readonly first: string;
      readonly score: number;
      readonly relation: 'same' | 'contained' | 'conflict';
    }
  | { readonly kind: 'foreign'; readonly student: string; readonly title: string }
  | { readonly kind: 'other-assignment'; readonly title: string }
  /** The assignment itself, in any version. */
  | { readonly kind: 'assignment' }
  | { readonly kind: 'too-many' }
);

export interface Submission {
  readonly kind: 'marked';
  readonly source: string;
  /** The id that the student typed. */
  readonly student: string;
  readonly name: string;
  /** The score that the result states, if that differs from the replayed one. */
  readonly claimed?: number;
  /** Present if the result is for another version: its answered questions that this version lacks. */
  readonly changed?: readonly ChangedQuestion[];
  /** By key: the mark of each `successor` in `changed`, which counts if the teacher says that it is the same question. */
  readonly successorMarks?: Readonly<Record<string, Mark>>;
  /** One mark per task of the worksheet. */
  readonly marks: readonly Mark[];
}

export type Entry = Submission | Rejection;

export function rejectionOf(received: Received & { readonly ok: false }): Rejection {
  const { source } = received;
  if ('unreadable' in received) return { source, kind: 'unreadable', problem: received.unreadable };
  if ('notSearched' in received) return { source, kind: 'not-searched', format: received.notSearched };
  if ('failure' in received) return { source, kind: 'failed', detail: received.failure };
  return { source, kind: 'damaged', problem: received.problem };
}

/** Counts the answers to the changed questions whose successors have these digests. */
export function withSameQuestions({ successorMarks, ...file }: Submission, { tasks }: Worksheet, digests: readonly string[]): Submission {
  const accepted = file.changed?.filter(({ successor }) => successor && digests.includes(successor.digest)) ?? [];
  if (accepted.length === 0) return file;
  const keys = accepted.map(({ successor }) => successor?.key);
  const marks = tasks.map(({ key }, at) => ((keys.includes(key) && successorMarks?.[key]) || file.marks[at]) as Mark);
  return { ...file, marks, changed: file.changed?.filter((each) => !accepted.includes(each)) ?? [] };
}

/** Never throws, so that one result cannot stop the others. */
export async function entryOf(sheet: Worksheet, received: Received, versions: Versions = sheet.assignment.earlier ?? {}): Promise<Entry> {
  if (!received.ok) return rejectionOf(received);
  const { source, document } = received;
  const title = plainOf(document.title, ' ');
  if (!isResult(document))
    return document.seed === sheet.assignment.seed ? { source, kind: 'assignment' } : { source, kind: 'other-assignment', title };
  const student = plainOf(document.student, ' ').trim();
  const marked = { kind: 'marked', source, student, name: plainOf(document.name, ' ').trim() } as const;
  try {
    if (document.assignment !== sheet.fingerprint) {
      const carried = carryResult(sheet, document, versions);
      if (carried === undefined) return { source, kind: 'foreign', student, title };
      const submission = { ...marked, changed: carried.changed, marks: await marksOf(sheet, carried.result) };
      const successors = carried.changed.flatMap(({ successor }) => successor?.key ?? []);
      const whole = successors.length === 0 ? undefined : carryResult(sheet, document, versions, pairPossibleQuestions);
      if (whole === undefined) return submission;
      const marks = await marksOf(sheet, { ...whole.result, solutions: {} });
      const ofSuccessors = sheet.tasks.flatMap(({ key }, at) => (successors.includes(key) ? [[key, marks[at]]] : []));
      return { ...submission, successorMarks: Object.fromEntries(ofSuccessors) };
    }
    const unknown = Object.keys({ ...document.answers, ...document.solutions }).find((key) => !(key in sheet.questions));
    if (unknown !== undefined) return { source, kind: 'damaged', problem: { code: 'bad-field', field: `answers.${unknown.slice(0, 20)}` } };
    const marks = await marksOf(sheet, document);
    const claim = document.score !== undefined && document.score !== scoreOf(marks, sheet.tasks) && { claimed: document.score };
    return { ...marked, ...claim, marks };
  } catch (error) {
    return { source, kind: 'failed', detail: String(error) };
  }
}
