/** Applies the choices of rows that releases up to 3.0.0 stored. docs/formats.md describes their keys. */

import { authorsOf } from './authors.ts';
import type { ListedStudent } from './class-list.ts';
import type { Placement } from './confirmations.ts';
import { studentKey } from './documents.ts';
import type { Submission } from './entry.ts';
import { type MergeRules, mergeResults } from './merge.ts';
import { containsName } from './names.ts';
import { type Roster, soleOf } from './roster.ts';
import { submitterKey, submittersIn } from './submitter.ts';

/** The typed id with the id of a disputing student, or else the submitter; and then the typed name, if the release stored it. */
const KEY = /^(?:(?<typed>typed \S*)(?: (?<rival>[^"].*?))?|(?<submitter>.+?))(?: (?<name>"(?:[^"\\]|\\.)*"))?$/s;

type Files = readonly Submission[];

/** Returns the files that pass the test, or all files if none does. */
function narrowed(files: Files, test: (file: Submission) => boolean): Files {
  return files.some(test) ? files.filter(test) : files;
}

/** The beginnings of the keys under which a choice about a file may be stored. */
function ownersOf(roster: Roster, { source, student }: Submission, owner: string | undefined): readonly string[] {
  const submitter = roster.submitters.of(source);
  const ofRows = submitter === undefined ? roster.withTypedId(student).map(({ id }) => `${roster.list.system} ${id}`) : [];
  const ofPath = [submitter ?? [], submittersIn(source)].flat().map(submitterKey);
  return [...new Set([`typed ${studentKey(student)}`, ...ofPath, ...ofRows, owner ?? ''])];
}

export function earlierRows(
  roster: Roster,
  files: Files,
  assigned: Readonly<Record<string, string>>,
  rules: MergeRules,
): ReadonlyMap<Submission, Placement> {
  const placed = new Map<Submission, Placement>();
  const choices = Object.entries(assigned).map(([key, id]) => ({ ...KEY.exec(key)?.groups, id }) as Record<string, string | undefined>);
  if (choices.length === 0) return placed;
  const authors = new Map(authorsOf(files, roster.submitters).flatMap((author) => author.files.map((file) => [file, author] as const)));
  const owned = files.flatMap((file) => {
    const { submitter } = authors.get(file) ?? {};
    return ownersOf(roster, file, submitter && submitterKey(submitter)).map((owner) => ({ owner, file }));
  });
  const byOwner = Map.groupBy(owned, ({ owner }) => owner);
  const byId = new Map(roster.list.students.map((row) => [row.id, row]));
  const certain = Map.groupBy(files, (file) => roster.certainRow(file));
  const uncertain = new Set(certain.get(undefined));
  // The most exact keys come first.
  const exactness = ({ name, rival, submitter }: (typeof choices)[number]): number =>
    (name ? 4 : 0) + (submitter ? 2 : 0) + (rival ? 1 : 0);
  for (const { typed, rival, submitter, name, id = '' } of choices.sort((a, b) => exactness(b) - exactness(a))) {
    const row = id === '' ? null : byId.get(id);
    const disputing = byId.get(rival ?? '');
    const namesRival = ({ source, student }: Submission): boolean =>
      disputing !== undefined &&
      [disputing.name, ...roster.idsOf(disputing)].some((text) => text !== '' && containsName(source.replaceAll(student, ' '), text));
    let meant: Files = (byOwner.get(typed ?? submitter ?? '') ?? []).map(({ file }) => file).filter((file) => !placed.has(file));
    meant = meant.filter((file) => (name === undefined ? uncertain.has(file) || namesRival(file) : JSON.stringify(file.name) === name));
    meant = narrowed(meant, namesRival);
    meant = narrowed(meant, (file) => (roster.submitters.of(file.source) === undefined) === (submitter === undefined));
    if (row === undefined || meant.length === 0) continue;
    // A key without a name meant the author of the file that counted.
    const counted = mergeResults(meant, rules).result.source;
    const author = authors.get(meant.find(({ source }) => source === counted) as Submission);
    for (const file of meant) if (name !== undefined || authors.get(file) === author) placed.set(file, row);
  }
  // A choice never took a row from another student's result.
  return new Map([...placed].filter(([, row]) => row === null || (certain.get(row) ?? []).every((file) => placed.has(file))));
}

/** Releases before 3.0.0 merged the files of two students who typed one id. The one that the teacher preferred then keeps the row. */
export function preferredRows(roster: Roster, held: Files, { preferred }: MergeRules): ReadonlyMap<Submission, ListedStudent> {
  const authors = preferred.length === 0 ? [] : authorsOf(held, roster.submitters).map(({ files }) => files);
  const rivals = [...Map.groupBy(authors, ([file]) => studentKey(file?.student ?? '')).values()].filter(({ length }) => length > 1);
  const chosen = rivals.flat().flatMap((files) => (files.length === 1 ? files.filter(({ source }) => preferred.includes(source)) : []));
  return new Map(chosen.flatMap((file) => [soleOf(roster.withTypedId(file.student)) ?? []].flat().map((row) => [file, row] as const)));
}
