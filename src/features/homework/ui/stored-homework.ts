/** Assignments and answers in the work store. Every value but a student's id is in its versioned file format. */
import { type Codec, PLAIN_TEXT } from '#page/storage.ts';
import { type AnyWorkKind, type WorkKind, type WorkStore, workStore } from '#page/work/store.ts';
import { fromCompact } from '#scenario';
import { type Assignment, fingerprintOf, type HomeworkDocument, isResult, type Result, readDocuments, studentKey } from '../core/index.ts';

const PREFIX = 'flotilla/homework/';
/** The lecturer's assignment in progress, which may have no items. */
const DRAFT_KEY = `${PREFIX}draft`;
/** The drafts that it replaced: this key itself, and this key with `/NUMBER`. */
const EARLIER_KEY = `${PREFIX}previous-draft`;
const handedOutKey = (fingerprint: string): string => `${PREFIX}set/${fingerprint}`;
const resultKey = ({ assignment, student }: ResultId): string => `${PREFIX}work/${assignment}/${studentKey(student)}`;
const lastStudentKey = (fingerprint: string): string => `${PREFIX}student/${fingerprint}`;

type ResultId = Pick<Result, 'assignment' | 'student'>;
type Solution = Result['solutions'][string];

function documentCodec<T extends HomeworkDocument>(accepts: (document: HomeworkDocument) => document is T): Codec<T> {
  const parse = (text: string): T | undefined => {
    const [read] = readDocuments(text);
    return read?.ok && accepts(read.document) ? read.document : undefined;
  };
  return { parse, format: (document) => JSON.stringify(document) };
}

const ASSIGNMENT_CODEC = documentCodec((document): document is Assignment => !isResult(document));

const isBlank = ({ title, items }: Assignment): boolean => title === '' && items.length === 0;
const isSame = (a: Assignment, b: Assignment): boolean => a.title === b.title && fingerprintOf(a) === fingerprintOf(b);

const DRAFT: WorkKind<Assignment> = {
  codec: ASSIGNMENT_CODEC,
  owns: (key) => key === DRAFT_KEY || key.startsWith(EARLIER_KEY),
  merge(value, incoming) {
    if (isSame(value, incoming) || isBlank(incoming)) return { value };
    return isBlank(value) ? { value: incoming } : { value, conflict: 'copied', copyPrefix: `${EARLIER_KEY}/` };
  },
};

const HANDED_OUT: WorkKind<Assignment> = {
  codec: ASSIGNMENT_CODEC,
  owns: (key) => key.startsWith(handedOutKey('')),
  keyOf: (assignment) => handedOutKey(fingerprintOf(assignment)),
  merge: (value) => ({ value }),
};

const LAST_STUDENT: WorkKind<string> = {
  codec: PLAIN_TEXT,
  owns: (key) => key.startsWith(lastStudentKey('')),
  merge: (value) => ({ value }),
};

const RESULT: WorkKind<Result> = {
  codec: documentCodec(isResult),
  owns: (key) => key.startsWith(`${PREFIX}work/`),
  keyOf: resultKey,
  /** The answer that was saved first counts. A solution gives way only to a shorter one that another tab has just found. */
  merge(existing, incoming, base) {
    const shorter = Object.entries(incoming.solutions).filter(
      ([key, solution]) => base !== undefined && commandCount(solution) < commandCount(existing.solutions[key]),
    );
    const answers = { ...incoming.answers, ...existing.answers };
    const solutions = { ...incoming.solutions, ...existing.solutions, ...Object.fromEntries(shorter) };
    const isKept = (mine: object, all: Readonly<Record<string, unknown>>): boolean =>
      Object.entries(mine).every(([key, each]) => JSON.stringify(each) === JSON.stringify(all[key]));
    const conflict = isKept(incoming.answers, answers) && isKept(incoming.solutions, solutions) ? undefined : 'dropped';
    return { value: { ...existing, name: existing.name || incoming.name, answers, solutions }, conflict };
  },
};

export const HOMEWORK_KINDS: readonly AnyWorkKind[] = [DRAFT, HANDED_OUT, RESULT, LAST_STUDENT];

function commandCount(solution: Solution | undefined): number {
  const read = solution && fromCompact(solution.scenario);
  return read?.ok ? read.value.acts.length : Number.POSITIVE_INFINITY;
}

export function newAssignment(): Assignment {
  return { format: 'flotilla-assignment', version: 1, title: '', seed: Math.floor(Math.random() * 2 ** 32), items: [] };
}

export class StoredHomework {
  readonly #store: WorkStore;
  readonly #blank = newAssignment();

  constructor(store: WorkStore) {
    this.#store = store;
  }

  hasUnsaved(): boolean {
    return this.#store.unsavedKeys().some((key) => key.startsWith(PREFIX));
  }

  /** The lecturer's assignment in progress. Opening a link never replaces it. */
  draft(): Assignment {
    return this.#store.read(DRAFT, DRAFT_KEY) ?? this.#blank;
  }

  editDraft(draft: Assignment): void {
    this.#store.write(DRAFT, DRAFT_KEY, draft);
  }

  /** Keeps the current draft among the earlier ones. */
  replaceDraft(draft: Assignment): void {
    if (isBlank(this.draft())) this.editDraft(draft);
    else this.#store.replace(DRAFT, DRAFT_KEY, draft, `${EARLIER_KEY}/`);
  }

  earlierDrafts(): readonly (readonly [key: string, draft: Assignment])[] {
    return this.#store.list(DRAFT).filter(([key]) => key !== DRAFT_KEY);
  }

  /** Swaps an earlier draft with the current one. */
  reopenEarlier(key: string): void {
    const draft = this.#store.read(DRAFT, key);
    if (draft === undefined || isSame(draft, this.draft())) return;
    this.replaceDraft(draft);
    if (this.#store.isSaved(DRAFT_KEY) && this.draft() === draft && this.#store.read(DRAFT, key) === draft) this.removeEarlier(key);
  }

  removeEarlier(key: string): void {
    this.#store.remove(DRAFT, key);
  }

  handedOut(fingerprint: string): Assignment | undefined {
    return this.#store.read(HANDED_OUT, handedOutKey(fingerprint));
  }

  /** The first copy stays, so that a file from a student cannot replace it. */
  keepHandedOut(assignment: Assignment): void {
    const fingerprint = fingerprintOf(assignment);
    if (this.handedOut(fingerprint) === undefined) this.#store.write(HANDED_OUT, handedOutKey(fingerprint), assignment);
  }

  result(id: ResultId): Result | undefined {
    return this.#store.read(RESULT, resultKey(id));
  }

  /** The result of the student who worked on this assignment last. */
  lastResult(fingerprint: string): Result | undefined {
    return this.result({ assignment: fingerprint, student: this.#store.read(LAST_STUDENT, lastStudentKey(fingerprint)) ?? '' });
  }

  /** Reads storage again, so that the result has every answer that any tab has saved. `shown` stands in if nothing is stored. */
  latestResult(shown: Result): Result {
    this.#store.refresh();
    return this.result(shown) ?? shown;
  }

  /** Starts a student's result, or continues the stored one. */
  begin(empty: Result): void {
    this.#changeResult(empty, (result) => ({ ...result, student: empty.student, name: empty.name || result.name }));
  }

  /** Adds a result from another device. Returns false if it contradicts answers that are stored here, which stay. */
  adopt({ score: _score, ...incoming }: Result): boolean {
    const { answers } = this.latestResult(incoming);
    this.#changeResult(incoming, (stored) => RESULT.merge(stored, incoming, stored).value);
    return Object.entries(incoming.answers).every(([key, answer]) => (answers[key] ?? answer) === answer);
  }

  /** The first answer to a question counts. */
  recordAnswer(shown: Result, key: string, answer: string): void {
    this.#changeResult(shown, (result) => ({ ...result, answers: { [key]: answer, ...result.answers } }));
  }

  /** A solution replaces an earlier one, unless it has more commands. */
  recordSolution(shown: Result, key: string, solution: Solution): void {
    this.#changeResult(shown, (result) =>
      commandCount(solution) <= commandCount(result.solutions[key])
        ? { ...result, solutions: { ...result.solutions, [key]: solution } }
        : result,
    );
  }

  #changeResult(shown: Result, change: (result: Result) => Result): void {
    const result = change(this.latestResult(shown));
    const lastKey = lastStudentKey(result.assignment);
    this.#store.write(RESULT, resultKey(result), result);
    if (this.#store.read(LAST_STUDENT, lastKey) !== result.student) this.#store.write(LAST_STUDENT, lastKey, result.student);
  }
}

export const homework = new StoredHomework(workStore);
