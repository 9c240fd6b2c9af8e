/** The headings of course systems' score columns, and the values that those columns accept. */
import { type ClassList, vendorOf } from './class-list.ts';
import { HOMEWORK_LIMITS } from './format.ts';
import { describesStudents } from './name-columns.ts';
import { textAt } from './table.ts';

/** Blackboard's `[Total Pts: 100 Score] |123`, whose words are translated. A calculated column has "up to" before the number. */
const BLACKBOARD = /\[[^\][:：]*[:：]\s*([^\]\d]*)(\d[\d.,]*)\s*([^\]]*)\]\s*(?:\|\d+)?$/;
const MAXIMA: readonly RegExp[] = [
  /\bMax ?Points:\s*(\d[\d.,]*)/i,
  /(?:\bout of|\bmax(?:imum)?\.?(?: points| score)?:?|满分[:：]?|(?<!\d)\/)\s*(\d[\d.,]*)\s*(?:pts?\.?|points?|marks?|分)?\s*[)\]）]?$/i,
  /[([（]\s*(\d[\d.,]*)\s*(?:pts?\.?|points?|marks?|分)\s*[)\]）]/i,
];
/** Canvas's importer skips a column whose heading contains one of these (lib/gradebook_importer.rb). */
const CANVAS_TOTAL = /((?:Current|Final) (?:Score|Points|Grade)|Override (?:Score|Grade|Status))/g;

/** Reads `1,000.50`, `1.000,50` and `7,5`. NaN for any other text. */
export function numberIn(text: string): number {
  return /^-?[\d.,]+$/.test(text) ? Number(text.replace(/[.,](?=.*[.,])/g, '').replace(',', '.')) : Number.NaN;
}

/** The maximums that a lecturer may type. */
export const OUT_OF_RANGE = { least: 0.01, most: HOMEWORK_LIMITS.outOf, decimals: 2 };

/** Returns the value of a full score as the list writes it; empty if the list states none. */
export function statedMaximum({ system, header, students, points }: ClassList, column: number): string {
  if (system === 'moodle') return textAt(students[0]?.row, column + 1);
  if (system === 'canvas') return textAt(points, column);
  const heading = textAt(header, column);
  const [, , total, display = ''] = (vendorOf(header) === 'blackboard' && BLACKBOARD.exec(heading)) || [];
  if (/^(?:percent|pro[cz]ent|po[u]?rcent|百分)/i.test(display)) return '100';
  const stated = total ?? MAXIMA.map((pattern) => pattern.exec(heading)?.[1]).find(Boolean) ?? '';
  return stated.replace(/^(\d{1,3})[.,](000)$/, '$1$2');
}

/** Captures the decimal mark of `7,5`, `1.000,50` or `80.5%`. `1,000` could be a thousand, so it does not match. */
const DECIMAL = /^-?(?![1-9]\d{0,2}[.,]\d{3}$)(?:\d+|\d{1,3}(?:[., ]\d{3})+)([.,])\d+ ?%?$/;

/** Returns the mark that most of the decimal numbers among the texts have. */
function commonMark(texts: readonly string[]): '.' | ',' | undefined {
  const marks = texts.flatMap((text) => DECIMAL.exec(text)?.[1] ?? []);
  if (marks.length === 0) return undefined;
  return 2 * marks.filter((mark) => mark === ',').length > marks.length ? ',' : '.';
}

/**
 * Returns the decimal mark for scores in `column`, which is undefined for a new one. The column's maximum decides, then its cells, and then
 * the rest of the list. Spreadsheets separate cells by semicolons where the comma is the decimal mark, so the separator is the last clue.
 */
export function decimalMarkOf(list: ClassList, column: number | undefined): '.' | ',' {
  const { table, header = [], students, points = [], idColumns } = list;
  const rows = [points, ...students.map(({ row }) => row)];
  const cells = rows.flatMap((row) => row.flatMap(({ text }, at) => (idColumns.includes(at) ? [] : text)));
  const maxima = header.map((_, at) => statedMaximum(list, at));
  const ofColumn =
    column === undefined ? undefined : (commonMark([statedMaximum(list, column)]) ?? commonMark(rows.map((row) => textAt(row, column))));
  return ofColumn ?? commonMark([...cells, ...maxima]) ?? (table.separator === ';' ? ',' : '.');
}

/** True if the column describes the student, is calculated, or cannot take a number. */
export function isProtected(list: ClassList, column: number): boolean {
  const { idColumns, firstScoreColumn, points, header } = list;
  if (column < firstScoreColumn || idColumns.includes(column) || describesStudents(list, column)) return true;
  const [heading, vendor] = [textAt(header, column), vendorOf(header)];
  if (vendor === 'brightspace') return !/Points Grade\s*(?:<|$)/i.test(heading);
  if (vendor === 'blackboard')
    return (
      Boolean(BLACKBOARD.exec(heading)?.[1]) ||
      /^(?:Last Name|First Name|Last Access|Availability|Child Course ID)$/i.test(heading) ||
      column < (header ?? []).findIndex(({ text }) => BLACKBOARD.test(text))
    );
  // Canvas translates "(read only)".
  return /^\D*\p{L}\D*$/u.test(textAt(points, column));
}

/** Returns a heading for a new column that the list's course system imports. */
export function newHeading({ system, header }: ClassList, title: string, outOf: number): string {
  if (vendorOf(header) === 'brightspace') return `${title} Points Grade <Numeric MaxPoints:${outOf}>`;
  return system === 'canvas' ? title.replace(CANVAS_TOTAL, (name) => name.replace(' ', '-')) : title;
}
