/** Finds the tables that `etcdctl -w table` prints, which must not wrap, and folds wide ones for slides. */

const BORDER = /^\+(?:-+\+)+$/;

/** Characters from which a table is worth folding. */
const WIDE = 80;

interface OutputRun {
  readonly text: string;
  readonly isTable: boolean;
}

export function hasTable(text: string): boolean {
  return outputRuns(text).some(({ isTable }) => isTable);
}

/** Splits output into runs of table lines and of other lines. Rows count without their borders, as `grep` prints them. */
export function outputRuns(text: string): readonly OutputRun[] {
  const runs: { text: string; isTable: boolean }[] = [];
  for (const line of text.split('\n')) {
    const isTable = BORDER.test(line) || (line.startsWith('| ') && line.endsWith(' |'));
    const last = runs.at(-1);
    if (last?.isTable === isTable) last.text += `\n${line}`;
    else runs.push({ text: line, isTable });
  }
  return runs;
}

interface FoldedTable {
  readonly text: string;
  /** The number of columns that were left out. */
  readonly hidden: number;
}

/** Leaves out the columns that have the same value in every row. Returns undefined if the table is narrow or has nothing to leave out. */
export function foldTable(table: string): FoldedTable | undefined {
  const lines = table.split('\n').map((line) => ({ separator: line.charAt(0), cells: line.slice(1, -1).split(line.charAt(0)) }));
  const [header, first, ...others] = lines.filter(({ separator }) => separator === '|').map(({ cells }) => cells);
  if (header === undefined || first === undefined || header.join('|').length < WIDE) return undefined;
  // A value that contains the separator makes the columns ambiguous.
  if (lines.some(({ cells }) => cells.length !== header.length)) return undefined;
  const kept = header.map((_, column) => others.some((cells) => cells[column] !== first[column]));
  const hidden = kept.filter((isKept) => !isKept).length;
  if (hidden === 0 || hidden === header.length) return undefined;
  const folded = lines.map(({ separator, cells }) => ['', ...cells.filter((_, column) => kept[column]), ''].join(separator));
  return { text: folded.join('\n'), hidden };
}
