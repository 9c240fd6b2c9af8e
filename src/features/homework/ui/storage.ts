/**
 * Browser storage for homework. Every value is an assignment or a result in its versioned file format.
 *
 *   localStorage    flotilla/homework/draft                      the lecturer's assignment in progress, which may have no items
 *                   flotilla/homework/previous-draft             the draft that it replaced
 *                   flotilla/homework/set/FINGERPRINT            an assignment that the lecturer has handed out
 *                   flotilla/homework/work/FINGERPRINT/STUDENT   a student's result so far
 *                   flotilla/homework/student/FINGERPRINT        the id of the student who worked on it last
 */
import { attemptNow } from '#session';
import { type Assignment, fingerprintOf, type HomeworkDocument, isResult, type Result, readDocuments, studentKey } from '../core/index.ts';

const PREFIX = 'flotilla/homework/';

function parse(text: string | null | undefined): HomeworkDocument | undefined {
  const [read] = readDocuments(text ?? '');
  return read?.ok ? read.document : undefined;
}

function assignmentIn(text: string | null | undefined): Assignment | undefined {
  const document = parse(text);
  return document === undefined || isResult(document) ? undefined : document;
}

const read = (key: string): string | null | undefined => attemptNow(() => localStorage.getItem(PREFIX + key));

/** Returns false if the browser refuses. */
function write(key: string, text: string): boolean {
  const store = (): boolean => {
    localStorage.setItem(PREFIX + key, text);
    return true;
  };
  return attemptNow(store) ?? false;
}

type DraftKey = 'draft' | 'previous-draft';

export const storedDraft = (key: DraftKey): Assignment | undefined => assignmentIn(read(key));

export const storeDraft = (key: DraftKey, draft: Assignment): boolean => write(key, JSON.stringify(draft));

export const handedOut = (fingerprint: string): Assignment | undefined => assignmentIn(read(`set/${fingerprint}`));

/** The first copy stays, so that a file from a student cannot replace it. */
export function storeHandedOut(assignment: Assignment): void {
  const fingerprint = fingerprintOf(assignment);
  if (handedOut(fingerprint) === undefined) write(`set/${fingerprint}`, JSON.stringify(assignment));
}

/** Without `student`, the work of the student who was last at this assignment. */
export function storedWork(fingerprint: string, student: string = read(`student/${fingerprint}`) ?? ''): Result | undefined {
  const document = parse(read(`work/${fingerprint}/${studentKey(student)}`));
  return document !== undefined && isResult(document) ? document : undefined;
}

export function storeWork(work: Result): boolean {
  const { assignment, student } = work;
  return write(`work/${assignment}/${studentKey(student)}`, JSON.stringify(work)) && write(`student/${assignment}`, student);
}
