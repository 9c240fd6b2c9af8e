/** Assignments and answers in the work store. Every value but a student's id and name is in its versioned file format. */
import { type Codec, PLAIN_TEXT } from '#page/storage.ts';
import { type AnyWorkKind, newWorkId, type WorkKind, type WorkStore, workStore } from '#page/work/store.ts';
import { commandCount, fromCompact } from '#scenario';
import {
  ASSIGNMENT_VERSION,
  type Assignment,
  fingerprintOf,
  type HomeworkDocument,
  isResult,
  keepVariants,
  RESULT_VERSION,
  type Result,
  readDocuments,
  studentKey,
  withPremises,
  withQuestions,
  withVersion,
} from '../core/index.ts';
import { GRADING } from './stored-grading.ts';

const PREFIX = 'flotilla/homework/';
/** The id of the assignment that `#assignment` opens. */
export const DEFAULT_ID = 'draft';
/** The ids of copies from conflicts, and of the assignments that an earlier release set aside, start with this. */
const COPY_ID = 'previous-draft';
export const isCopyId = (id: string): boolean => id.startsWith(`${COPY_ID}/`);
const OWN_PREFIX = `${PREFIX}assignment/`;
const draftKey = (id: string): string => (id === DEFAULT_ID || id.startsWith(COPY_ID) ? PREFIX : OWN_PREFIX) + id;
const takenKey = (fingerprint: string): string => `${PREFIX}taken/${fingerprint}`;
const handedOutKey = (fingerprint: string): string => `${PREFIX}set/${fingerprint}`;
const resultKey = (fingerprint: string, owner: string): string => `${PREFIX}work/${fingerprint}/${studentKey(owner)}`;
/** Two students may type one id, so work belongs to an id and a name. Older work is stored under the id alone. */
const ownersOf = ({ student, name }: ResultId) => [`${student}/${name}`, student] as const;
const lastStudentKey = (fingerprint: string): string => `${PREFIX}student/${fingerprint}`;
const lastOpenedKey = (seed: number | ''): string => `${PREFIX}opened/${seed}`;

type ResultId = Pick<Result, 'assignment' | 'student' | 'name'>;
type Solution = Result['solutions'][string];

function documentCodec<T extends HomeworkDocument>(accepts: (document: HomeworkDocument) => document is T): Codec<T> {
  const parse = (text: string): T | undefined => {
    const [read] = readDocuments(text);
    return read?.ok && accepts(read.document) ? read.document : undefined;
  };
  return { parse, format: (document) => JSON.stringify(document) };
}

const ASSIGNMENT_CODEC = documentCodec((document): document is Assignment => !isResult(document));

const isBlank = ({ title, items, instructions, due }: Assignment): boolean => items.length === 0 && !(title || instructions || due);
const isSame = (a: Assignment, b: Assignment): boolean =>
  a.title === b.title && a.instructions === b.instructions && a.due === b.due && fingerprintOf(a) === fingerprintOf(b);

const DRAFT: WorkKind<Assignment> = {
  codec: ASSIGNMENT_CODEC,
  version: ASSIGNMENT_VERSION,
  owns: (key) => key === draftKey(DEFAULT_ID) || key.startsWith(draftKey(COPY_ID)) || key.startsWith(OWN_PREFIX),
  merge(value, incoming) {
    if (isSame(value, incoming) || isBlank(incoming)) return { value };
    return isBlank(value) ? { value: incoming } : { value, conflict: 'copied', copyPrefix: `${draftKey(COPY_ID)}/` };
  },
};

const HANDED_OUT: WorkKind<Assignment> = {
  codec: ASSIGNMENT_CODEC,
  version: ASSIGNMENT_VERSION,
  owns: (key) => key.startsWith(handedOutKey('')),
  keysOf: (assignment) => [handedOutKey(fingerprintOf(assignment))],
  merge: (value) => ({ value }),
};

/** An assignment that a student has opened. */
const TAKEN: WorkKind<Assignment> = {
  ...HANDED_OUT,
  owns: (key) => key.startsWith(takenKey('')),
  keysOf: (assignment) => [takenKey(fingerprintOf(assignment))],
};

const LAST_STUDENT: WorkKind<string> = {
  codec: PLAIN_TEXT,
  owns: (key) => key.startsWith(lastStudentKey('')),
  merge: (value) => ({ value }),
};

const RESULT: WorkKind<Result> = {
  codec: documentCodec(isResult),
  version: RESULT_VERSION,
  owns: (key) => key.startsWith(`${PREFIX}work/`),
  keysOf: (result) => ownersOf(result).map((owner) => resultKey(result.assignment, owner)),
  /** The answer that was saved first counts. A solution gives way only to a shorter one that another tab has just found. */
  merge(existing, incoming, base) {
    const shorter = Object.entries(incoming.solutions).filter(
      ([key, solution]) => base !== undefined && lengthOf(solution) < lengthOf(existing.solutions[key]),
    );
    const answers = { ...incoming.answers, ...existing.answers };
    const solutions = { ...incoming.solutions, ...existing.solutions, ...Object.fromEntries(shorter) };
    const isKept = (mine: object, all: Readonly<Record<string, unknown>>): boolean =>
      Object.entries(mine).every(([key, each]) => JSON.stringify(each) === JSON.stringify(all[key]));
    const conflict = isKept(incoming.answers, answers) && isKept(incoming.solutions, solutions) ? undefined : 'dropped';
    const premises = [...(existing.premises ?? []), ...(incoming.premises ?? []).filter((key) => !(key in existing.answers))];
    const merged = { ...withMergedQuestions(existing, incoming), name: existing.name || incoming.name, answers, solutions };
    return { value: withPremises(merged, premises), conflict };
  },
};

/** Each answer stays with the variant for which it was given. A result that lists no questions has those of its assignment. */
function withMergedQuestions(existing: Result, incoming: Result): Result {
  const { seed, questions } = existing.questions === undefined ? incoming : existing;
  if (questions === undefined) return existing;
  const merged = Object.entries(questions).map(([key, identity]) => {
    const answered = [existing, incoming].find(({ answers }) => key in answers);
    return [key, answered === undefined ? identity : (answered.questions?.[key] ?? { ...identity, variant: undefined })];
  });
  return withQuestions(existing, seed, Object.fromEntries(merged));
}

/** The fingerprint of the version that a student has opened last, by the assignment's seed. */
const LAST_OPENED: WorkKind<string> = { ...LAST_STUDENT, owns: (key) => key.startsWith(lastOpenedKey('')) };

export const HOMEWORK_KINDS: readonly AnyWorkKind[] = [DRAFT, HANDED_OUT, RESULT, LAST_STUDENT, LAST_OPENED, TAKEN, GRADING];

function lengthOf(solution: Solution | undefined): number {
  const read = solution && fromCompact(solution.scenario);
  return read?.ok ? commandCount(read.value.acts) : Number.POSITIVE_INFINITY;
}

/** The earliest results have no name, and then only the id can tell. */
export function isSameStudent(a: Omit<ResultId, 'assignment'>, b: Omit<ResultId, 'assignment'>): boolean {
  return studentKey(a.student) === studentKey(b.student) && (a.name === '' || b.name === '' || studentKey(a.name) === studentKey(b.name));
}

function newAssignment(): Assignment {
  return { format: 'flotilla-assignment', version: 1, title: '', seed: Math.floor(Math.random() * 2 ** 32), items: [] };
}

export class StoredHomework {
  readonly #store: WorkStore;
  /** Assignments that are stored at their first edit. */
  readonly #blanks = new Map<string, Assignment>();

  constructor(store: WorkStore) {
    this.#store = store;
  }

  hasUnsaved(): boolean {
    return this.#store.unsavedKeys().some((key) => key.startsWith(PREFIX) && !this.#store.isOverQuota(key));
  }

  /** One of the lecturer's assignments; a blank one if none has this id. */
  draft(id = DEFAULT_ID): Assignment {
    if (!this.#blanks.has(id)) this.#blanks.set(id, newAssignment());
    return this.#store.read(DRAFT, draftKey(id)) ?? (this.#blanks.get(id) as Assignment);
  }

  /** Returns the draft as it is written. After it was handed out, an edit keeps the students' variants. */
  editDraft(draft: Assignment, id = DEFAULT_ID): Assignment {
    const before = this.draft(id);
    const [wasHandedOut, isHandedOut] = [before, draft].map((each) => this.handedOut(fingerprintOf(each)) !== undefined);
    const edited = withVersion(wasHandedOut && !isHandedOut ? keepVariants(before, draft) : draft);
    this.#store.write(DRAFT, draftKey(id), edited);
    return edited;
  }

  /** Returns the id of a new draft, or of an existing one that equals it. */
  startDraft(draft: Assignment): string {
    const [same] = this.drafts().find(([, each]) => isSame(each, draft)) ?? [];
    const id = same ?? newWorkId();
    if (same === undefined) this.editDraft(draft, id);
    return id;
  }

  drafts(): readonly (readonly [id: string, draft: Assignment])[] {
    const idOf = (key: string): string => key.slice((key.startsWith(OWN_PREFIX) ? OWN_PREFIX : PREFIX).length);
    return this.#store.list(DRAFT).flatMap(([key, draft]) => (isBlank(draft) ? [] : [[idOf(key), draft] as const]));
  }

  hasDraft(id: string): boolean {
    return this.#store.read(DRAFT, draftKey(id)) !== undefined;
  }

  isDraftSaved(id: string): boolean {
    return this.#store.isSaved(draftKey(id));
  }

  removeDraft(id: string): void {
    this.#store.remove(DRAFT, draftKey(id));
  }

  /** The lecturer's own copy of an assignment, if this browser has written, handed out or graded it. */
  authored(fingerprint: string): Assignment | undefined {
    return this.drafts().find(([, draft]) => fingerprintOf(draft) === fingerprint)?.[1] ?? this.handedOut(fingerprint);
  }

  /** The assignments that a student has opened in this browser. */
  taken(): readonly Assignment[] {
    return this.#store.list(TAKEN).map(([, assignment]) => assignment);
  }

  /** Like `taken`, with one version of each assignment: a corrected one before the original, and otherwise the one opened last. */
  latestTaken(): readonly Assignment[] {
    const rank = (each: Assignment): number =>
      2 * Number(each.version > 2) + Number(this.#store.read(LAST_OPENED, lastOpenedKey(each.seed)) === fingerprintOf(each));
    const ranked = this.taken().toSorted((a, b) => rank(a) - rank(b));
    return [...new Map(ranked.map((each) => [`${each.seed} ${each.title}`, each])).values()];
  }

  /** A later link with the same questions brings its title, instructions and due date. */
  keepTaken(assignment: Assignment): void {
    const key = takenKey(fingerprintOf(assignment));
    const known = this.#store.read(TAKEN, key);
    if (known === undefined || !isSame(known, assignment)) this.#store.write(TAKEN, key, assignment);
    if (this.taken().filter(({ seed }) => seed === assignment.seed).length < 2) return;
    const [openedKey, fingerprint] = [lastOpenedKey(assignment.seed), fingerprintOf(assignment)];
    if (this.#store.read(LAST_OPENED, openedKey) !== fingerprint) this.#store.write(LAST_OPENED, openedKey, fingerprint);
  }

  allHandedOut(): readonly Assignment[] {
    return this.#store.list(HANDED_OUT).map(([, assignment]) => assignment);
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
    return this.#store.read(RESULT, resultKey(id.assignment, this.#ownerOf(id)));
  }

  /** The results of all students and assignments in this browser. */
  results(): readonly Result[] {
    return this.#store.list(RESULT).map(([, result]) => result);
  }

  /** The result of the student who worked on this assignment last. */
  lastResult(fingerprint: string): Result | undefined {
    return this.#store.read(RESULT, resultKey(fingerprint, this.#store.read(LAST_STUDENT, lastStudentKey(fingerprint)) ?? ''));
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

  /** Gives one of `results` another name, and adds what is stored under that name. Its own answers came first, so they count. */
  rename(earlier: Result, name: string): void {
    const [key] = this.#store.list(RESULT).find(([, each]) => each === earlier) ?? [];
    if (key === undefined) return;
    this.#store.remove(RESULT, key);
    const renamed = { ...earlier, name };
    this.#changeResult(renamed, (stored) => RESULT.merge(renamed, stored, renamed).value);
  }

  /** The first answer to a question counts. */
  recordAnswer(shown: Result, key: string, answer: string, hasPremise = false): void {
    this.#changeResult(shown, (result) => {
      const answered = { ...result, answers: { [key]: answer, ...result.answers } };
      return hasPremise && !(key in result.answers) ? withPremises(answered, [...(result.premises ?? []), key]) : answered;
    });
  }

  /** A solution replaces an earlier one, unless it has more commands. */
  recordSolution(shown: Result, key: string, solution: Solution): void {
    this.#changeResult(shown, (result) =>
      lengthOf(solution) <= lengthOf(result.solutions[key]) ? { ...result, solutions: { ...result.solutions, [key]: solution } } : result,
    );
  }

  #changeResult(shown: Result, change: (result: Result) => Result): void {
    const result = change(this.latestResult(shown));
    const lastKey = lastStudentKey(result.assignment);
    const owner = this.#ownerOf(shown);
    this.#store.write(RESULT, resultKey(result.assignment, owner), result);
    if (this.#store.read(LAST_STUDENT, lastKey) !== owner) this.#store.write(LAST_STUDENT, lastKey, owner);
  }

  /** Returns the end of the key under which a student's work is stored. */
  #ownerOf(id: ResultId): string {
    const [named, bare] = ownersOf(id);
    const [current, older] = [named, bare].map((owner) => this.#store.read(RESULT, resultKey(id.assignment, owner)));
    return current === undefined && older !== undefined && isSameStudent(older, id) ? bare : named;
  }
}

export const homework = new StoredHomework(workStore);
