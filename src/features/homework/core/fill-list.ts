/** Writes the scores into a class list. */
import { type ClassList, ClassListError, columnNamed, requireColumn, textAt } from './class-list.ts';
import type { Gradebook } from './gradebook.ts';
import { type Cell, cellText, type Edit } from './table.ts';

export interface FilledList {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** The heading of the column with the scores. */
  readonly column: string;
  /** The value of a full score in that column. */
  readonly outOf: number;
  /** The number of students who got a score. */
  readonly filled: number;
}

/** The headings of the existing columns that may get the scores. */
export function scoreColumns(list: ClassList): readonly string[] {
  if (list.system === 'moodle') return [];
  return (list.header ?? []).flatMap(({ text }, column) => (text === '' || isProtected(list, column) ? [] : [text]));
}

function isProtected({ idColumns, firstScoreColumn, points }: ClassList, column: number): boolean {
  return column < firstScoreColumn || idColumns.includes(column) || /read\s+only/i.test(textAt(points, column));
}

function targetOf(list: ClassList, title: string, chosen: string | undefined): number | undefined {
  const { system, header = [] } = list;
  if (system === 'moodle' && chosen !== undefined) throw new ClassListError({ code: 'moodle-column' });
  if (system === 'moodle') return list.firstScoreColumn;
  if (chosen === undefined) {
    // Only the lecturer may decide to replace grades. A title that is a number must not name a column by its position.
    const same = columnNamed(header, title);
    if (same !== undefined && `${same + 1}` !== title) throw new ClassListError({ code: 'column-exists', column: textAt(header, same) });
    return undefined;
  }
  const column = requireColumn(header, chosen);
  if (isProtected(list, column)) throw new ClassListError({ code: 'protected-column', column: chosen });
  return column;
}

/** `chosen`: an existing column. Without it, Canvas and plain lists get a new one. Throws ClassListError. */
export function fillList(list: ClassList, book: Gradebook, chosen?: string): FilledList {
  const { table, header, students, points, system } = list;
  const { title: fullTitle } = book.sheet.assignment;
  const title = (table.isUnicode ? fullTitle : fullTitle.normalize('NFKD').replace(/[^ -~]/g, '')).trim() || 'Flotilla';
  const existing = targetOf(list, title, chosen);
  const width = table.rows.reduce((most, row) => Math.max(most, row.length), 0);
  const column = existing ?? width;
  const stated = system === 'moodle' ? textAt(students[0]?.row, column + 1) : textAt(points, column);
  const outOf = Number(stated.replace(/[.,](?=.*[.,])/g, '').replace(',', '.')) || book.maximum;
  const scoreText = (score: number): string =>
    `${Math.round((100 * score * outOf) / book.maximum) / 100}`.replace('.', /,\d*$/.test(stated) ? ',' : '.');
  const values = new Map<readonly Cell[], string>();
  if (existing === undefined) {
    for (const row of table.rows) if (row.length === width && row.some(({ start, end }) => end > start || width > 1)) values.set(row, '');
    if (header !== undefined) values.set(header, title);
    if (points !== undefined) values.set(points, `${outOf}`);
  }
  for (const [{ row }, { score }] of book.listed) values.set(row, scoreText(score));
  const edits = [...values].map(([row, value]): Edit => {
    const text = cellText(value, table);
    const { start, end } = row[column] ?? (row.at(-1) as Cell);
    return column < row.length ? { start, end, text } : { start: end, end, text: table.separator.repeat(column + 1 - row.length) + text };
  });
  if (system === 'canvas' && existing === undefined && points === undefined) {
    const end = header?.at(-1)?.end ?? 0;
    edits.push({ start: end, end, text: `${table.lineEnd}Points Possible${table.separator.repeat(width)}${outOf}` });
  }
  return { bytes: table.edited(edits), column: existing === undefined ? title : textAt(header, column), outOf, filled: book.listed.size };
}
