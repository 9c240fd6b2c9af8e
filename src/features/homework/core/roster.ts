/** Decides whose results the submissions are, and which row of the class list each student has. */
import { type ClassList, idIndex, type ListedStudent, textAt } from './class-list.ts';
import { studentKey } from './documents.ts';
import type { Submission } from './entry.ts';
import { type Submitter, submittersIn } from './submitter.ts';

export interface Group {
  /** The student to whom the course system attributes these. */
  readonly submitter: Submitter | undefined;
  readonly submissions: Submission[];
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

export class Roster {
  readonly #list: ClassList | undefined;
  readonly #byId: ReadonlyMap<string, readonly ListedStudent[]>;
  /** The students of the list who have a typed id. */
  readonly withTypedId: (typed: string) => readonly ListedStudent[];

  constructor(list: ClassList | undefined) {
    const { students = [], idColumns = [] } = list ?? {};
    this.#list = list;
    this.#byId = groupBy(students, ({ id }) => `${list?.system} ${id}`);
    this.withTypedId = idIndex(students, ({ row }) => idColumns.map((column) => textAt(row, column)));
  }

  submitterOf(source: string): Submitter | undefined {
    const found = submittersIn(source).find((each) => each.isCertain || this.#byId.has(keyOf(each)));
    return found && { system: found.system, id: found.id, name: found.name };
  }

  /** A result from outside the archive joins the student whose id it has in the list, or else the only submitter who typed that id. */
  groupsOf(submissions: readonly Submission[]): readonly Group[] {
    const known = submissions.map((submission) => ({ submission, submitter: this.submitterOf(submission.source) }));
    const byTyped = groupBy(known, ({ submission }) => studentKey(submission.student));
    const owners = new Map(
      [...byTyped].map(([typed, same]) => [
        typed,
        this.#ownerOf(
          typed,
          same.flatMap(({ submitter }) => submitter ?? []),
        ),
      ]),
    );
    const owned = known.map(({ submission, submitter }) => ({
      submission,
      submitter,
      owner: submitter ?? owners.get(studentKey(submission.student)),
    }));
    const groups = groupBy(owned, ({ submission, owner }) => (owner === undefined ? studentKey(submission.student) : keyOf(owner)));
    return [...groups.values()].map((group) => ({
      submitter: (group.find(({ submitter }) => submitter) ?? group[0])?.owner,
      submissions: group.map(({ submission }) => submission),
    }));
  }

  #ownerOf(typed: string, submitters: readonly Submitter[]): Submitter | undefined {
    const system = this.#list?.system ?? 'other';
    const [listed, ...others] = this.withTypedId(typed);
    if (system !== 'other' && listed !== undefined && others.length === 0) return { system, id: listed.id, name: listed.name };
    return new Set(submitters.map(keyOf)).size === 1 ? submitters[0] : undefined;
  }

  /** Whether the list and the archive come from the same course system, so that the typed id does not decide the row. */
  knows(submitter: Submitter | undefined): submitter is Submitter {
    return submitter !== undefined && submitter.system === this.#list?.system;
  }

  rowsOf(submitter: Submitter | undefined, typed: string): readonly ListedStudent[] {
    return this.knows(submitter) ? (this.#byId.get(keyOf(submitter)) ?? []) : this.withTypedId(typed);
  }

  /** Returns the claimant of a row whom the archive names by its id, or else by its name. */
  rightfulOf<T extends { readonly submitter?: Submitter }>({ row }: ListedStudent, claimants: readonly T[]): T | undefined {
    if (claimants.length === 1) return claimants[0];
    const text = studentKey(row.map((cell) => cell.text).join('')).replace(/\P{L}/gu, '');
    const isNamed = ({ submitter }: T): boolean =>
      submitter?.name.match(/\p{L}+/gu)?.every((word) => text.includes(studentKey(word))) === true;
    const named = claimants.filter(isNamed);
    return claimants.find(({ submitter }) => this.knows(submitter)) ?? (named.length === 1 ? named[0] : undefined);
  }
}
