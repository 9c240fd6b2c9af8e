/** Finds and orders the palette's rows for what is typed. */
import { type Everyday, everydayWords, type Findable, find, findAnswers } from '../../controls/search.ts';

export interface Matchable extends Findable {
  /** The explanation of a search entry; undefined for a command. */
  readonly detail: string | undefined;
  readonly aliases: readonly string[];
}

const NO_SYNONYMS: Everyday = { left: [], groups: [] };

/**
 * Commands come before search entries, so that "read" still reads. Only an entry whose whole name is typed comes first.
 * An entry that is found by an alias shows that alias before its name.
 */
export function matches<Row extends Matchable>(rows: readonly Row[], typed: string, synonyms: string): readonly Row[] {
  const phrase = typed.trim().toLowerCase();
  const everyday = everydayWords(synonyms);
  const commands = find(
    rows.filter(({ detail }) => detail === undefined),
    typed,
    everyday,
  );
  if (phrase === '') return commands;
  const all = rows.filter(({ detail }) => detail !== undefined);
  const entries = findAnswers(all, typed, { ...everyday, groups: [] }).map((row) => ({ row, name: row.name }));
  const aliases = find(
    all.flatMap((row) => row.aliases.map((name) => ({ row, name, more: '' }))),
    typed,
    NO_SYNONYMS,
  );
  const isWhole = ({ name }: { readonly name: string }): boolean => name.toLowerCase() === phrase;
  // `Put` is the whole name of the function in `kvServer.Put`.
  const isFunction = ({ name }: { readonly name: string }): boolean => name.toLowerCase().endsWith(`.${phrase}`);
  const ordered = [
    ...entries.filter(isWhole),
    ...commands.map((row) => ({ row, name: row.name })),
    ...aliases.filter(isWhole),
    ...aliases.filter(isFunction),
    ...entries,
    ...aliases,
  ];
  const found = new Map<Row, Row>();
  for (const { row, name } of ordered) {
    if (!found.has(row)) found.set(row, name === row.name ? row : { ...row, name: `${name} → ${row.name}` });
  }
  return [...found.values()];
}
