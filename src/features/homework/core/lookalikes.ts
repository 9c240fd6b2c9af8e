/** Finds the students who could have typed a name or an id that is not exactly theirs. */
import { idKey, type ListedStudent } from './class-list.ts';
import { couldType, similarityKeys } from './names.ts';
import type { Roster, Students } from './roster.ts';

/** A name by which a student is known: the one in the list, or one that the teacher has confirmed. */
export interface KnownName {
  readonly name: string;
  readonly row: ListedStudent;
}

/** Two ids have a key in common if they differ in one character, or in the order of two adjacent ones. */
function slipKeys(id: string): readonly string[] {
  const characters = [...idKey(id)];
  return characters.flatMap((_, at) => [
    characters.with(at, ' ').join(''),
    characters.toSpliced(at, 2, ' ', ...characters.slice(at, at + 2).sort()).join(''),
  ]);
}

/** Returns a function that finds the items with any of the given keys. */
function keyIndex<T>(items: readonly T[], keysOf: (item: T) => readonly string[]): (keys: readonly string[]) => readonly T[] {
  const byKey = Map.groupBy(
    items.flatMap((item) => keysOf(item).map((key) => ({ key, item }))),
    ({ key }) => key,
  );
  return (keys) => [...new Set(keys.flatMap((key) => byKey.get(key)?.map(({ item }) => item) ?? []))];
}

export interface Lookalikes {
  /** The students with a name that resembles the typed one. */
  readonly withSimilarName: (typed: string) => Students;
  /** The students among those who could well type the whole of it as their own name. */
  readonly whoCouldType: (typed: string) => Students;
  /** The students whose id is one slip away from the typed one. */
  readonly withSimilarId: (typed: string) => Students;
}

export function lookalikesIn(roster: Roster, confirmedNames: readonly KnownName[]): Lookalikes {
  const { students, isAnonymous } = roster.list;
  const listedNames = isAnonymous ? [] : students.map((row) => ({ name: row.name, row }));
  const byName = keyIndex([...listedNames, ...confirmedNames], ({ name }) => similarityKeys(name, 'known'));
  const byId = keyIndex(students, (row) => roster.idsOf(row).flatMap(slipKeys));
  const similarTo = (typed: string): readonly KnownName[] => byName(similarityKeys(typed, 'typed'));
  const rowsOf = (names: readonly KnownName[]): Students => [...new Set(names.map(({ row }) => row))];
  return {
    withSimilarName: (typed) => rowsOf(similarTo(typed)),
    whoCouldType: (typed) => rowsOf(similarTo(typed).filter(({ name }) => couldType(name, typed))),
    withSimilarId: (typed) => byId(slipKeys(typed)),
  };
}
