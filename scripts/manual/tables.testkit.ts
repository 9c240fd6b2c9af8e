/** Reads the manual's tables, so that tests can compare them with the code. */
import { readFileSync } from 'node:fs';
import { type ReadScenarioFile, readScenarioFile } from '#scenario';
import { plainText, readPage, tokensOfType } from './markdown.ts';

export interface Cell {
  readonly text: string;
  /** The code spans of the cell, in order. */
  readonly code: readonly string[];
}

/** Returns the rows of all tables in the page whose first column has this title. Throws if there are none. */
export function rowsOf(path: string, firstColumn: string): readonly (readonly Cell[])[] {
  const tables = tokensOfType(readPage(path).blocks, 'table').filter(({ header }) => header[0]?.text === firstColumn);
  if (tables.length === 0) throw new Error(`${path} has no table whose first column is "${firstColumn}".`);
  return tables.flatMap(({ rows }) =>
    rows.map((row) =>
      row.map(({ tokens }) => ({ text: plainText(tokens), code: tokensOfType(tokens, 'codespan').map(({ text }) => text) })),
    ),
  );
}

/** Returns the code spans in one column of those tables. */
export function codeIn(path: string, firstColumn: string, column = 0): readonly string[] {
  return rowsOf(path, firstColumn).flatMap((row) => row[column]?.code ?? []);
}

export function sortedSet(values: Iterable<string>): readonly string[] {
  return [...new Set(values)].sort();
}

/** Returns the first group of every match in a source file. */
export function matchesIn(path: string, pattern: RegExp): readonly string[] {
  return [...readFileSync(path, 'utf8').matchAll(pattern)].map(([, group = '']) => group);
}

/** Reads a constant that is private, or whose module needs a browser. */
export function constantIn(path: string, name: string): number {
  return Number(matchesIn(path, new RegExp(`\\b${name}(?: =|:) (\\d[\\d_]*)`, 'g'))[0]?.replaceAll('_', ''));
}

/** Reads a scenario file that consists of these `option: value` lines. */
export function readOptions(lines: readonly string[]): ReadScenarioFile {
  return readScenarioFile(['scenario: options', 'cluster:', ...lines.map((line) => `  ${line}`)].join('\n'));
}
