/** Collects graded results, and lists those that cannot be counted. It keeps marks and links, never runs. */
import type { InputProblem } from '#input';
import { plainOf } from '#scenario';
import { type DocumentProblem, fingerprintOf, isResult, studentKey } from './documents.ts';
import { HOMEWORK_LIMITS } from './format.ts';
import type { Received } from './intake.ts';
import { choiceLabel, type Mark, marksOf, scoreOf } from './marks.ts';
import type { Task, Worksheet } from './worksheet.ts';

export interface GradedResult {
  /** The file that it came from. */
  readonly source: string;
  readonly student: string;
  readonly name: string;
  readonly score: number;
  /** The score that the result states, if that differs from the replayed one. */
  readonly claimed?: number;
  /** One mark per task of the worksheet. */
  readonly marks: readonly Mark[];
}

export type Rejection = { readonly source: string } & (
  | { readonly kind: 'damaged'; readonly problem: DocumentProblem }
  | { readonly kind: 'unreadable'; readonly problem: InputProblem }
  /** `first`: the file that counts. `score`: what this one would have got. */
  | { readonly kind: 'duplicate'; readonly student: string; readonly first: string; readonly score: number; readonly isSame: boolean }
  | { readonly kind: 'foreign'; readonly student: string; readonly title: string }
  | { readonly kind: 'other-assignment'; readonly title: string }
  | { readonly kind: 'too-many' }
);

/** One bar of the chart. An empty `answer` stands for all answers with that verdict. */
export interface AnswerCount {
  readonly answer: string;
  readonly verdict: Mark['verdict'];
  readonly count: number;
}

export class Gradebook {
  readonly sheet: Worksheet;
  readonly rejected: Rejection[] = [];
  readonly #byStudent = new Map<string, GradedResult>();

  constructor(sheet: Worksheet) {
    this.sheet = sheet;
  }

  /** Sorted by student id, with numbers in numeric order. */
  get results(): readonly GradedResult[] {
    const padded = (key: string): string => key.replace(/\d+/g, (digits) => digits.padStart(HOMEWORK_LIMITS.text, '0'));
    const keyed = [...this.#byStudent].map(([key, result]) => ({ order: `${padded(key)} ${key}`, result }));
    return keyed.sort((a, b) => (a.order < b.order ? -1 : 1)).map(({ result }) => result);
  }

  /** Grades a result. Only the first result added for each student id counts. The assignment's own file is skipped. */
  async add(received: Received): Promise<void> {
    const rejection = await this.#grade(received);
    if (rejection !== undefined) this.rejected.push(rejection);
  }

  async #grade(received: Received): Promise<Rejection | undefined> {
    const { source } = received;
    if ('unreadable' in received) return { source, kind: 'unreadable', problem: received.unreadable };
    if (!received.ok) return { source, kind: 'damaged', problem: received.problem };
    const { document } = received;
    const title = plainOf(document.title, ' ');
    if (!isResult(document))
      return fingerprintOf(document) === this.sheet.fingerprint ? undefined : { source, kind: 'other-assignment', title };
    const student = plainOf(document.student, ' ').trim();
    if (document.assignment !== this.sheet.fingerprint) return { source, kind: 'foreign', student, title };
    const unknown = Object.keys({ ...document.answers, ...document.solutions }).find(
      (key) => !this.sheet.tasks.some((task) => task.key === key),
    );
    if (unknown !== undefined) return { source, kind: 'damaged', problem: { code: 'bad-field', field: `answers.${unknown.slice(0, 20)}` } };
    if (this.#byStudent.size >= HOMEWORK_LIMITS.results) return { source, kind: 'too-many' };
    const marks = await marksOf(this.sheet, document);
    const score = scoreOf(marks);
    const first = this.#byStudent.get(studentKey(student));
    if (first !== undefined) {
      return {
        source,
        kind: 'duplicate',
        student,
        first: first.source,
        score,
        isSame: JSON.stringify(first.marks) === JSON.stringify(marks),
      };
    }
    const claim = document.score !== undefined && document.score !== score && { claimed: document.score };
    this.#byStudent.set(studentKey(student), { source, student, name: plainOf(document.name, ' ').trim(), score, ...claim, marks });
    return undefined;
  }

  /** The chart of one task. A lesson's question has a bar per choice. Variants differ, so other tasks have one per verdict. */
  answersTo(task: Task): readonly AnswerCount[] {
    const index = this.sheet.tasks.indexOf(task);
    const marks = [...this.#byStudent.values()].flatMap((result) => result.marks[index] ?? []);
    const choices = task.type === 'choice' ? task.question.choices : [];
    const labels = choices.map(choiceLabel);
    const byChoice = choices.map((choice): AnswerCount => {
      const answer = choiceLabel(choice);
      return { answer, verdict: choice.isRight ? 'right' : 'wrong', count: marks.filter((mark) => mark.answer === answer).length };
    });
    const others = marks.filter(({ answer }) => !labels.includes(answer));
    const byVerdict = (['right', 'wrong', 'unanswered'] as const).map(
      (verdict): AnswerCount => ({ answer: '', verdict, count: others.filter((mark) => mark.verdict === verdict).length }),
    );
    return [...byChoice, ...byVerdict.filter(({ verdict, count }) => count > 0 || (choices.length === 0 && verdict !== 'unanswered'))];
  }
}
