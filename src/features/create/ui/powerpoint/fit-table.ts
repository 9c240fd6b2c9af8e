/** Fits a table into the width of a slide without breaking a word, and divides it among slides. */
import { halvesOf, leastWidth, linesHeight, lineWidth, MARGINS, pagesOf, sum } from './fit-text.ts';
import { type Box, type Paragraph, type Table, textOf } from './slide.ts';

/** Type sizes in points, the preferred one first. Only a wide table gets one of the smaller sizes. */
const SIZES = { usual: [20, 18, 16], smaller: [14, 12] };

type Row = readonly Paragraph[];

export interface FittedTable extends Table {
  readonly size: number;
  /** The sizes of the columns and of the rows, in inches. */
  readonly widths: readonly number[];
  readonly heights: readonly number[];
}

function byColumn(rows: readonly Row[], measure: (cell: Paragraph) => number): readonly number[] {
  return (rows[0] ?? []).map((_cell, column) => Math.max(...rows.map((row) => measure(row[column] as Paragraph))));
}

const leastWidths = (rows: readonly Row[], size: number): readonly number[] => byColumn(rows, (cell) => leastWidth(cell, size));

/** Each column fits its longest word. The rest goes to the columns whose text would wrap, and then to all of them. */
function widthsOf(rows: readonly Row[], width: number, size: number): readonly number[] {
  const least = leastWidths(rows, size);
  const whole = byColumn(rows, (cell) => lineWidth(cell, size));
  if (sum(whole) <= width) return whole.map((own) => own + (width - sum(whole)) / whole.length);
  // Only a word that is wider than the slide can make this necessary.
  if (sum(least) >= width) return least.map((own) => (own * width) / sum(least));
  const wanted = whole.map((own, at) => Math.sqrt(Math.max(0, own - (least[at] ?? 0))));
  return least.map((own, at) => own + ((width - sum(least)) * (wanted[at] ?? 0)) / sum(wanted));
}

/** Every piece gets the header. A row that is taller than the box continues in another row. */
function piecesOf(all: readonly Row[], { w, h }: Box, size: number): readonly FittedTable[] {
  const [header = [], ...body] = all;
  const widths = widthsOf(all, w, size);
  const heightOf = (row: Row): number => MARGINS.y + Math.max(...row.map((cell, at) => linesHeight(cell, widths[at] ?? w, size)));
  const isWithinPage = (rows: readonly Row[]): boolean => sum([header, ...rows].map(heightOf)) <= h;
  const split = (row: Row): readonly Row[] => {
    if (isWithinPage([row]) || heightOf(row) < h / 4 || row.every((cell) => [...textOf(cell)].length < 2)) return [row];
    const halves = row.map((cell, at) => (linesHeight(cell, widths[at] ?? w, size) < h / 4 ? [cell, { runs: [] }] : halvesOf(cell)));
    return halves.every(([, rest]) => rest?.runs.length === 0)
      ? [row]
      : [0, 1].flatMap((half) => split(halves.map((cell) => cell[half] as Paragraph)));
  };
  const pages = body.length === 0 ? [[]] : pagesOf(body.flatMap(split), isWithinPage);
  return pages.map((rows) => ({ rows: [header, ...rows], size, widths, heights: [header, ...rows].map(heightOf) }));
}

/** A table that is too wide even in the smallest type is divided between its columns, and each piece repeats the first column. */
export function fitTable({ rows }: Table, box: Box): readonly FittedTable[] {
  const isNarrowEnough = (table: readonly Row[], size: number): boolean => sum(leastWidths(table, size)) <= box.w;
  const sizes = SIZES.usual.filter((size) => isNarrowEnough(rows, size));
  const size =
    sizes.find((each) => piecesOf(rows, box, each).length === 1) ??
    sizes.at(-1) ??
    SIZES.smaller.find((each) => isNarrowEnough(rows, each));
  if (size !== undefined) return piecesOf(rows, box, size);
  const smallest = Math.min(...SIZES.smaller);
  const withColumns = (columns: readonly number[]): readonly Row[] => rows.map((row) => [0, ...columns].map((at) => row[at] as Paragraph));
  const groups = pagesOf([...(rows[0] ?? []).keys()].slice(1), (columns) => isNarrowEnough(withColumns(columns), smallest));
  return (groups.length === 0 ? [[]] : groups).flatMap((columns) => piecesOf(withColumns(columns), box, smallest));
}
