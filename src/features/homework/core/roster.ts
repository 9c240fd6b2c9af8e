/** Decides whose results the submissions are, and which row of the class list each student has. */
import { type ClassList, idIndex, type ListedStudent, textAt } from './class-list.ts';
import { studentKey } from './documents.ts';
import type { Submission } from './entry.ts';
import { aliasesOf, nameIndex } from './name-index.ts';
import { type Candidate, partsOf, type Submitter, submittersIn } from './submitter.ts';

export interface Group {
  /** The student to whom the course system attributes these. */
  readonly submitter: Submitter | undefined;
  readonly submissions: Submission[];
}

/** The student whom a file's name suggests, against its typed id. */
export type Rival = Pick<ListedStudent, 'id' | 'name'>;

/** The evidence of whose result a file is. */
interface Claim {
  readonly source: string;
  /** The typed id. */
  readonly student: string;
  readonly submitter?: Submitter | undefined;
}

/** A number in the names of files with more typed ids than this is no user's id. */
const MAX_TYPED_IDS = 2;

/** Identifies a result, whichever of the student's files counts. */
export function resultKey({ student, submitter, rival }: Omit<Claim, 'source'> & { readonly rival?: Rival | undefined }): string {
  return submitter === undefined ? `typed ${studentKey(student)}${rival === undefined ? '' : ` ${rival.id}`}` : keyOf(submitter);
}

const keyOf = ({ system, id }: Submitter): string => `${system} ${id}`;

export function groupBy<T, Key>(items: readonly T[], key: (item: T) => Key): ReadonlyMap<Key, T[]> {
  const groups = new Map<Key, T[]>();
  for (const item of items) {
    const name = key(item);
    if (groups.get(name)?.push(item) === undefined) groups.set(name, [item]);
  }
  return groups;
}

/** The number of leading items that all lists share. The last item of a list never counts. */
function sharedLength(lists: readonly (readonly string[])[]): number {
  return lists[0]?.findIndex((item, at) => lists.some((list) => list[at] !== item || at === list.length - 1)) ?? 0;
}

type Lookup = (text: string) => readonly ListedStudent[];

export class Roster {
  /** The students of the list who have a typed id. */
  readonly withTypedId: Lookup;
  readonly #list: ClassList | undefined;
  readonly #submissions: readonly Submission[];
  readonly #byId: ReadonlyMap<string, readonly ListedStudent[]>;
  readonly #withAlias: Lookup;
  readonly #mentionedIn: Lookup;
  /** The number of different pairs of typed id and name among the files of each candidate. */
  readonly #typedCounts: ReadonlyMap<string, number>;
  /** The folders that hold a file which a course system has certainly named. */
  readonly #archives: ReadonlySet<string>;
  /** The number of words before the username in Blackboard's names. */
  readonly #titleLength: number;
  /** The number of folders that contain all results, and so say nothing about one of them. */
  readonly #sharedFolders: number;
  /** Whether the list has the usernames that are in Blackboard's names. */
  readonly #hasUsernames: boolean;

  constructor(list: ClassList | undefined, submissions: readonly Submission[]) {
    const { students = [], idColumns = [] } = list ?? {};
    this.#list = list;
    this.#submissions = submissions;
    this.#byId = groupBy(students, ({ id }) => id);
    this.withTypedId = idIndex(students, ({ row }) => idColumns.map((column) => textAt(row, column)));
    this.#withAlias = idIndex(students, (student) => (list === undefined ? [] : aliasesOf(list, student)));
    this.#mentionedIn = nameIndex(list);
    const candidates = submissions.flatMap(({ source, student }) => submittersIn(source).map((each) => ({ ...each, student })));
    this.#typedCounts = new Map(
      [...groupBy(candidates, keyOf)].map(([key, same]) => [
        key,
        new Set(same.map(({ student, name }) => `${studentKey(student)} ${name}`)).size,
      ]),
    );
    this.#archives = new Set(candidates.filter((each) => this.#isCertain(each)).map(({ folder }) => folder));
    const ofBlackboard = candidates.filter(({ system }) => system === 'blackboard');
    this.#titleLength = Math.max(1, sharedLength(ofBlackboard.map(({ id }) => id.split('_'))));
    this.#hasUsernames = ofBlackboard.some(({ id }) => this.#withAlias(this.#usernameIn(id)).length > 0);
    const shared = sharedLength(submissions.map(({ source }) => partsOf(source)));
    this.#sharedFolders = submissions.length > 1 ? shared : Math.max(0, shared - 1);
  }

  /** The words that all names share are the title, unless the list has a username that begins among them. */
  #usernameIn(titleAndUsername: string): string {
    const words = titleAndUsername.split('_');
    const endings = words.slice(1, this.#titleLength + 1).map((_, at) => words.slice(at + 1).join('_'));
    return endings.find((ending) => this.#withAlias(ending).length > 0) ?? endings.at(-1) ?? '';
  }

  /** The rows with the submitter's id, or undefined if the list does not have such ids. */
  #rowsById(submitter: Submitter | undefined): readonly ListedStudent[] | undefined {
    if (submitter === undefined) return undefined;
    if (submitter.system === this.#list?.system) return this.#byId.get(submitter.id) ?? [];
    const rows = submitter.system === 'blackboard' ? this.#withAlias(submitter.id) : [];
    return rows.length > 0 ? rows : undefined;
  }

  /** An ordinary name can fit the patterns of Canvas and Brightspace. It is a guess until the list confirms both id and name. */
  #isCertain(candidate: Candidate): boolean {
    const { system, name } = candidate;
    if (system === 'moodle' || system === 'blackboard') return true;
    return this.#rowsById(candidate)?.some((row) => name === '' || this.#mentionedIn(name).includes(row)) === true;
  }

  /** A guess never joins results with different typed ids, and never overrules the typed id of a listed student. */
  #isSafeGuess(candidate: Candidate, typed: string): boolean {
    if ((this.#typedCounts.get(keyOf(candidate)) ?? 0) > 1) return false;
    const rows = this.#rowsById(candidate);
    if (rows === undefined) return candidate.isLikely;
    if (this.#mentionedIn(candidate.name).length > 0) return false;
    if (rows[0] === undefined) return candidate.isLikely;
    const owners = this.withTypedId(typed);
    return owners.length === 0 ? this.#archives.has(candidate.folder) : owners.includes(rows[0]);
  }

  submitterOf(source: string, typed = ''): Submitter | undefined {
    const candidates = submittersIn(source);
    const found = candidates.find((each) => this.#isCertain(each)) ?? candidates.find((each) => this.#isSafeGuess(each, typed));
    return found && { system: found.system, id: found.system === 'blackboard' ? this.#usernameIn(found.id) : found.id, name: found.name };
  }

  /** The students whom a file's name suggests. The outermost mention counts, because a student chose the rest of the path. */
  #suggestedBy(source: string, submitter: Submitter | undefined): readonly ListedStudent[] {
    const isPersonal = (guess: Candidate): boolean => (this.#typedCounts.get(keyOf(guess)) ?? 0) <= MAX_TYPED_IDS;
    const suggestions = [
      this.#mentionedIn(submitter?.system === 'blackboard' ? submitter.id : (submitter?.name ?? '')),
      ...submittersIn(source).flatMap((guess) => [this.#mentionedIn(guess.name), (isPersonal(guess) && this.#rowsById(guess)) || []]),
      // Serial numbers and dates could equal an id by coincidence.
      ...(submitter === undefined ? partsOf(source).slice(this.#sharedFolders).map(this.#mentionedIn) : []),
    ];
    return suggestions.find((rows) => rows.length > 0) ?? [];
  }

  /** Returns the student whom a file's name suggests, if the typed id is not theirs and no id of the course system settles it. */
  rivalOf({ source, student, submitter }: Claim): Rival | undefined {
    if (this.#rowsById(submitter) !== undefined) return undefined;
    const suggested = this.#suggestedBy(source, submitter);
    if (this.withTypedId(student).some((row) => suggested.includes(row))) return undefined;
    const rival = suggested[0] ?? (submitter?.system === 'blackboard' && this.#hasUsernames ? submitter : undefined);
    return rival && { id: rival.id, name: rival.name };
  }

  /** Groups the results by student. A result from outside the archive joins the submitter to whom its typed id belongs. */
  groups(): readonly Group[] {
    const claims = this.#submissions.map((submission) => {
      const claim = { ...submission, submitter: this.submitterOf(submission.source, submission.student) };
      return { ...claim, submission, rival: this.rivalOf(claim) };
    });
    const undisputed = claims.filter(({ submitter, rival }) => submitter !== undefined && rival === undefined);
    const identityOf = ({ submitter, student }: Claim): ListedStudent | string => {
      const [row, ...others] = this.rowsOf(submitter, student);
      return row !== undefined && others.length === 0 ? row : studentKey(student);
    };
    const [byRow, byTyped] = [groupBy(undisputed, identityOf), groupBy(undisputed, ({ student }) => studentKey(student))];
    const ownerOf = (claim: Claim): Submitter | undefined => {
      const [identity, system] = [identityOf(claim), this.#list?.system ?? 'other'];
      const isListed = typeof identity !== 'string';
      const submitters = (isListed ? byRow.get(identity) : byTyped.get(identity))?.flatMap(({ submitter }) => submitter ?? []) ?? [];
      const isSole = new Set(submitters.map(keyOf)).size === 1;
      if (isListed && isSole) return submitters[0];
      if (isListed && system !== 'other') return { system, id: identity.id, name: identity.name };
      // A rejected guess may still be right, and then the file is not this submitter's.
      return isSole && !submittersIn(claim.source).some(({ isLikely }) => isLikely) ? submitters[0] : undefined;
    };
    const owned = claims.map((claim) => ({ ...claim, owner: claim.submitter ?? (claim.rival ? undefined : ownerOf(claim)) }));
    const groups = groupBy(owned, ({ student, owner, rival }) => resultKey({ student, submitter: owner, rival }));
    return [...groups.values()].map((group) => ({
      submitter: (group.find(({ submitter }) => submitter) ?? group[0])?.owner,
      submissions: group.map(({ submission }) => submission),
    }));
  }

  rowsOf(submitter: Submitter | undefined, typed: string): readonly ListedStudent[] {
    return this.#rowsById(submitter) ?? this.withTypedId(typed);
  }

  /** Returns the claimant of a row whom the archive names by its id, or else by its name. */
  rightfulOf<T extends { readonly submitter?: Submitter }>({ row }: ListedStudent, claimants: readonly T[]): T | undefined {
    if (claimants.length === 1) return claimants[0];
    const text = studentKey(row.map((cell) => cell.text).join('')).replace(/\P{L}/gu, '');
    const isNamed = ({ submitter }: T): boolean =>
      submitter?.name.match(/\p{L}+/gu)?.every((word) => text.includes(studentKey(word))) === true;
    const named = claimants.filter(isNamed);
    return claimants.find(({ submitter }) => this.#rowsById(submitter)) ?? (named.length === 1 ? named[0] : undefined);
  }
}
