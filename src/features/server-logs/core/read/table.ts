/** CSV and TSV, one row at a time. */

export interface Table {
  readonly delimiter: string;
  readonly columns: readonly string[];
}

const COLUMN_NAME = /^(?:[@_]{0,2}[A-Za-z][\w .()@/[\]-]{0,79})?$/;

/** The table whose header the line could be. */
export function tableOf(line: string): Table | undefined {
  for (const delimiter of [',', '\t', ';']) {
    const columns = cellsOf(line, delimiter)?.map((name) => name.trim()) ?? [];
    if (columns.length > 1 && columns.every((name) => COLUMN_NAME.test(name))) return { delimiter, columns };
  }
  return undefined;
}

/** The cells of a row. Undefined if a quoted cell continues on the next line. */
export function cellsOf(row: string, delimiter: string): readonly string[] | undefined {
  const cells: string[] = [];
  for (let from = 0; from <= row.length;) {
    let end = from;
    const isQuoted = row.charCodeAt(from) === 34;
    if (isQuoted) {
      end = row.indexOf('"', from + 1);
      while (end >= 0 && row.charCodeAt(end + 1) === 34) end = row.indexOf('"', end + 2);
      if (end < 0) return undefined;
    }
    const next = (row.indexOf(delimiter, end) + 1 || row.length + 1) - 1;
    cells.push(isQuoted && next === end + 1 ? row.slice(from + 1, end).replaceAll('""', '"') : row.slice(from, next));
    from = next + 1;
  }
  return cells;
}
