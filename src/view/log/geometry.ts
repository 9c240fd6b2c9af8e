/** The sizes of the log grid, in pixels. The oldest columns are folded to their term numbers, so that the newest keep their commands. */

/** Where the grid stands: as the main view, beside another view, or in a panel whose height follows its rows. */
export type LogPlace = 'main' | 'side' | 'panel';

export interface LogContent {
  readonly columns: number;
  readonly rows: number;
  readonly hasSnapshots: boolean;
  readonly highestTerm: number;
  readonly lastIndex: number;
  /** The length of the longest recent command. */
  readonly commandLetters: number;
  /** The length of the longest label of a row, with its parentheses. Absent: no row has one. */
  readonly labelLetters?: number;
  /** The number of columns in the common committed prefix. */
  readonly prefixColumns?: number;
  /** Leaves out the columns and marks of the leader's progress table. */
  readonly hidesProgress?: boolean;
  /** Leaves out the column of progress states, which only etcd's leader has. */
  readonly hidesStates?: boolean;
}

export interface LogGeometry {
  /** Widths of the node names, the snapshots, one index, and the commit and progress columns (0: not shown). */
  readonly names: number;
  readonly snapshots: number;
  readonly column: number;
  readonly stats: number;
  /** The number of leading columns that show only their terms, and the width of each. */
  readonly foldedColumns: number;
  readonly foldedColumn: number;
  /** The width of the column after the last entry, at which nextIndex can point. */
  readonly nextColumn: number;
  /** The width of the whole grid; more than the box if it scrolls. */
  readonly width: number;
  /** Heights of a row and of its cells. The difference holds the marks under the cells. */
  readonly row: number;
  readonly cell: number;
  /** A cell has its term and its command on one line. */
  readonly isOneLine: boolean;
  /** The commit index has a column. Otherwise only the cells show what is committed. */
  readonly showsCommit: boolean;
  /** The cells that are not folded show their commands. */
  readonly showsCommands: boolean;
  /** How many letters of a command fit into a cell. */
  readonly letters: number;
  readonly fontSize: number;
  /** The rows have room for the marks of matchIndex and nextIndex under their cells. */
  readonly hasMarks: boolean;
  /** Column titles and snapshots are abbreviated. */
  readonly isCompact: boolean;
  /** From index 10 on, every n-th index of the narrowest columns has a label. */
  readonly labelEvery: number;
}

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The narrowest column with room for a command, and the lowest cell with room for a term above it. */
const COMMAND_COLUMN = 46;
const COMMAND_CELL = 28;
/** The width that a term takes on the line of its command. */
const INLINE_TERM = 14;
/** The widths of a digit in a label, and of a letter in a cell, at 12 pixels. */
const DIGIT = 6.5;
const LETTER = 7;
/** The height of the row of indexes, and of the label of the majority line. */
const LABEL_ROW = 20;
/** The height of all rows that the panel beside the stage shows without scrolling, in a window of 768 pixels. */
const PANEL_ROWS = 212;
/** The main view leaves room for this many entries, so that a short log does not move as it grows. */
const RESERVED_COLUMNS = 4;
const LARGEST_CELL = { width: 240, height: 130 };

const WIDE = { names: 58, snapshots: 88, stats: 236 };
const COMPACT = { names: 44, snapshots: 46, stats: 187 };
/** The width of next, match and the progress state without the commit index. */
const PROGRESS_WIDTH = 140;
const STATE_WIDTH = 62;
/** The narrowest grids with room for those columns, and for the commit index too. */
const PROGRESS_FROM = 330;
const COMMIT_FROM = 620;

const digitsOf = (value: number): number => String(value).length;
const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, Math.floor(value)));

export function logGeometry(place: LogPlace, box: Size, content: LogContent): LogGeometry {
  const isMain = place === 'main';
  const fixed = fixedColumns(isMain, box.width, content);
  const fixedWidth = fixed.names + fixed.snapshots + fixed.stats;
  const hasMarks = isMain && fixed.stats > 0;
  const nextColumn = hasMarks ? (fixed.isCompact ? 18 : 32) : 0;
  const free = box.width - fixedWidth - nextColumn - 4;
  const rowLimit = maxRowHeight(place, box.height, content.rows);
  const gap = hasMarks ? (rowLimit < 38 ? 7 : 10) : rowLimit < 36 ? 2 : 4;
  const isOneLine = rowLimit - gap < COMMAND_CELL;
  const inlineTerm = isOneLine ? INLINE_TERM : 0;
  const commandColumn = clamp(content.commandLetters * LETTER + 4, COMMAND_COLUMN, free - inlineTerm) + inlineTerm;
  const columns = entryColumns(isMain, free, commandColumn, content);
  const { column, foldedColumns, foldedColumn } = columns;
  const cell = Math.min(rowLimit - gap, clamp(column * 0.9, 34, LARGEST_CELL.height));
  const textWidth = column - 4 - inlineTerm;
  const fontSize = clamp(Math.min(cell * 0.3, (12 * textWidth) / (LETTER * Math.max(6, content.commandLetters))), 12, 32);
  const count = Math.max(1, content.columns, isMain ? Math.min(RESERVED_COLUMNS, Math.floor(free / column)) : 0);
  const narrowest = foldedColumns > 0 ? foldedColumn : column;
  return {
    ...fixed,
    ...columns,
    nextColumn,
    width: fixedWidth + columnOffset(columns, count) + nextColumn,
    row: cell + gap,
    cell,
    isOneLine,
    showsCommands: column >= COMMAND_COLUMN + inlineTerm,
    letters: Math.max(6, Math.floor((12 * textWidth) / (LETTER * fontSize))),
    fontSize,
    hasMarks,
    labelEvery: [1, 2, 5, 10].find((every) => every * narrowest >= digitsOf(content.lastIndex) * DIGIT + 2) ?? 10,
  };
}

function maxRowHeight(place: LogPlace, height: number, rows: number): number {
  if (place === 'panel') return rows < 8 ? clamp(PANEL_ROWS / rows, COMMAND_CELL + 4, 40) : 22;
  return place === 'main' ? clamp((height - 2 * LABEL_ROW) / rows, 22, Infinity) : clamp((height - LABEL_ROW) / rows, 18, 46);
}

type FixedColumns = Pick<LogGeometry, 'names' | 'snapshots' | 'stats' | 'isCompact' | 'showsCommit'>;

/** Returns the widths of the columns that do not scroll. */
function fixedColumns(isMain: boolean, width: number, content: LogContent): FixedColumns {
  const hasProgress = !content.hidesProgress && (isMain || (width >= PROGRESS_FROM && content.columns > 0));
  const showsCommit = hasProgress && isMain && width >= COMMIT_FROM;
  const widths = (sizes: typeof WIDE): FixedColumns => ({
    names: sizes.names + (content.labelLetters ? content.labelLetters * LETTER + 4 : 0),
    snapshots: content.hasSnapshots ? sizes.snapshots : 0,
    stats: hasProgress ? (showsCommit ? sizes.stats : PROGRESS_WIDTH) - (content.hidesStates ? STATE_WIDTH : 0) : 0,
    isCompact: sizes === COMPACT,
    showsCommit,
  });
  const wide = widths(WIDE);
  const free = width - wide.names - wide.snapshots - wide.stats;
  return free >= (Math.max(RESERVED_COLUMNS, content.columns) + 1) * COMMAND_COLUMN ? wide : widths(COMPACT);
}

type EntryColumns = Pick<LogGeometry, 'column' | 'foldedColumns' | 'foldedColumn'>;

/** Divides the free width among the entries, folding as few columns as possible. */
function entryColumns(isMain: boolean, free: number, commandColumn: number, content: LogContent): EntryColumns {
  const { columns, prefixColumns = 0 } = content;
  const termColumn = Math.max(14, Math.ceil(digitsOf(content.highestTerm) * DIGIT) + 2);
  const foldedColumn = termColumn + 4;
  const uniform = (column: number): EntryColumns => ({ column, foldedColumns: 0, foldedColumn });
  const capacity = Math.max(1, Math.floor(free / commandColumn));
  if (columns <= capacity) {
    return uniform(clamp(free / Math.max(columns, RESERVED_COLUMNS), commandColumn, isMain ? LARGEST_CELL.width : commandColumn));
  }
  // Given logs may have no commands to keep.
  if (content.commandLetters === 0) return uniform(clamp(free / columns, termColumn, commandColumn));
  const suffix = columns - prefixColumns;
  const fitting = Math.floor((free - columns * foldedColumn) / (commandColumn - foldedColumn));
  // Logs that diverge over many indexes, as in Figure 7, are compared by their terms.
  if (isMain && suffix > Math.max(3, fitting) && columns * termColumn <= free) return uniform(Math.floor(free / columns));
  const required = suffix <= capacity ? Math.max(2, suffix) : 2;
  const unfolded = fitting >= required ? fitting : Math.max(required, Math.round(capacity * 0.7));
  return { column: commandColumn, foldedColumns: columns - unfolded, foldedColumn };
}

/** Returns the distance from the left edge of the first column to that of the given one. */
export function columnOffset({ column: width, foldedColumns, foldedColumn }: EntryColumns, column: number): number {
  const folded = Math.min(column, foldedColumns);
  return folded * foldedColumn + (column - folded) * width;
}

/** Returns the first column that begins at or after an offset. */
export function columnFrom({ column: width, foldedColumns, foldedColumn }: EntryColumns, offset: number): number {
  const foldedWidth = foldedColumns * foldedColumn;
  return Math.ceil(offset <= foldedWidth ? offset / foldedColumn : foldedColumns + (offset - foldedWidth) / width);
}

/** Returns a column's left edge within the grid. */
export function columnLeft(geometry: LogGeometry, column: number): number {
  return geometry.names + geometry.snapshots + columnOffset(geometry, column);
}
