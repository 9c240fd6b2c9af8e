/** The sizes of the log grid, in pixels. The oldest columns are folded to their term numbers, so that the newest keep their commands. */

/** Where the grid stands: as the main view, beside another view, or in a panel whose height follows its rows. */
export type LogPlace = 'main' | 'side' | 'panel';

/** The columns at the end of the rows, from left to right. */
export const TAG_COLUMNS = ['values', 'members', 'status'] as const;
export type TagColumn = (typeof TAG_COLUMNS)[number];

export interface LogContent {
  readonly columns: number;
  readonly rows: number;
  /** The fewest columns that a snapshot's block covers. Absent: no node has a snapshot. */
  readonly snapshotColumns?: number | undefined;
  /** The width of the widest tag in each column, at 12 pixels. Where room is short, the earlier columns have priority. */
  readonly tags?: readonly (readonly [TagColumn, number])[];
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
  /** Leaves no room for requests above the rows. */
  readonly hidesRequests?: boolean;
}

export interface LogGeometry {
  /** Widths of the node names, the room for snapshots before the first index, one index, and all columns at the end of a row. */
  readonly names: number;
  readonly snapshots: number;
  readonly column: number;
  readonly stats: number;
  /** The widths of the tag columns that have room, and their font size. */
  readonly tags: Partial<Record<TagColumn, number>>;
  readonly tagFont: number;
  /** The leader's and the node's indexes that are also given as numbers. */
  readonly numbers: readonly ('commit' | 'next' | 'match')[];
  /** The number of leading columns that show only their terms, and the width of each. */
  readonly foldedColumns: number;
  readonly foldedColumn: number;
  /** The width of the column after the last entry, at which nextIndex can point. */
  readonly nextColumn: number;
  /** The width of the whole grid; more than the box if it scrolls. */
  readonly width: number;
  /** Heights of a row and of its cells. The difference holds the lane for a request above the cells, and the marks under them. */
  readonly row: number;
  readonly lane: number;
  readonly cell: number;
  /** A cell has its term and its command on one line. */
  readonly isOneLine: boolean;

  /** The cells that are not folded show their commands. */
  readonly showsCommands: boolean;
  /** How many letters of a command fit into a cell. */
  readonly letters: number;
  readonly fontSize: number;
  /** The rows have room for the marks of matchIndex and nextIndex under their cells. */
  readonly hasMarks: boolean;
  /** The node names have less padding. */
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

/** The width of a column of numbers, and the narrowest grids that have next and match, and the commit index too. */
export const NUMBER_COLUMN = 44;
const NUMBERS_FROM = { progress: 560, commit: 860 };
/** The width that the first, the second and the third tag column leave to the entries. */
const MIN_ENTRIES = [100, 120, 190];
/** The lowest row with room for a request above its cells. */
const LANE_FROM = 36;
/** Below this width of all entries, folded columns have less padding. */
const NARROW = 240;
/** The grid beside another view keeps room for two entries with their commands, even if that leaves none for tags. */
const INSET_BELOW = 310;
/** In a narrower grid, a snapshot that stays in sight would hide every entry. */
const PINNED_SNAPSHOTS_FROM = 200;
/** A slide cannot scroll. From this width for entries it shows whole logs, if need be without commands. */
const SLIDE_ENTRIES = 330;

const digitsOf = (value: number): number => String(value).length;
const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, Math.floor(value)));

export function logGeometry(place: LogPlace, box: Size, content: LogContent): LogGeometry {
  const roomy = measure(place, box, content, true);
  const geometry = roomy.width > box.width ? measure(place, box, content, false) : roomy;
  // In a grid that scrolls, the snapshots get room of their own, so that they stay in sight.
  const hasRoom = box.width >= PINNED_SNAPSHOTS_FROM;
  return content.snapshotColumns && geometry.width > box.width && hasRoom
    ? measure(place, box, { ...content, snapshotColumns: 0 }, false)
    : geometry;
}

/** `isRoomy`: the main view may spend width on columns of numbers and on large tags. */
function measure(place: LogPlace, box: Size, content: LogContent, isRoomy: boolean): LogGeometry {
  const isMain = place === 'main';
  const fixed = fixedColumns(isMain && isRoomy, box, content);
  const fixedWidth = fixed.names + fixed.snapshots + fixed.stats;
  const hasMarks = !content.hidesProgress;
  const nextColumn = hasMarks && isMain ? (fixed.isCompact ? 18 : 32) : 10;
  const free = box.width - fixedWidth - nextColumn - 4;
  const rowLimit = maxRowHeight(place, box.height, content.rows);
  const lane = isMain && !content.hidesRequests && rowLimit >= LANE_FROM ? clamp(rowLimit * 0.3, 15, 44) : 0;
  const gap = lane + (hasMarks && rowLimit - lane >= 34 ? 6 : (hasMarks && isMain) || rowLimit >= 32 ? 4 : 2);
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
    lane,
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

type FixedColumns = Pick<LogGeometry, 'names' | 'snapshots' | 'stats' | 'isCompact' | 'tags' | 'tagFont' | 'numbers'>;

/** Returns the widths of the columns that hold no entries. */
function fixedColumns(isRoomy: boolean, { width, height }: Size, content: LogContent): FixedColumns {
  const isCompact = !isRoomy || width < NUMBERS_FROM.commit;
  const names = (isCompact ? 44 : 58) + (content.labelLetters ? content.labelLetters * LETTER + 4 : 0);
  const tagFont = !isCompact && height / content.rows >= 70 ? 16 : 12;
  const tags: LogGeometry['tags'] = {};
  const snapshots = content.snapshotColumns === 0 ? (isCompact ? 76 : 150) : 0;
  let stats = 0;
  for (const [column, textWidth] of content.tags ?? []) {
    const needed = Math.ceil((textWidth * tagFont) / 12) + (isCompact ? 10 : 22);
    const entries = Math.max(
      MIN_ENTRIES[Object.keys(tags).length] ?? 0,
      width < INSET_BELOW ? 2 * (content.commandLetters * LETTER + 12) : 0,
    );
    if (names + stats + needed + entries + snapshots / 2 > width) continue;
    tags[column] = needed;
    stats += needed;
  }
  const hasNumbers = isRoomy && !content.hidesProgress && width >= NUMBERS_FROM.progress;
  const numbers = hasNumbers ? (['commit', 'next', 'match'] as const).slice(isCompact ? 1 : 0) : [];

  return { names, snapshots, stats: stats + numbers.length * NUMBER_COLUMN, isCompact, tags, tagFont, numbers };
}

type EntryColumns = Pick<LogGeometry, 'column' | 'foldedColumns' | 'foldedColumn'>;

/** Divides the free width among the entries, folding as few columns as possible. */
function entryColumns(isMain: boolean, free: number, commandColumn: number, content: LogContent): EntryColumns {
  const { columns, prefixColumns = 0 } = content;
  const termColumn = Math.max(14, Math.ceil(digitsOf(content.highestTerm) * DIGIT) + 2);
  // A snapshot's block needs room for its text, also where its columns are folded.
  const foldedColumn = Math.max(
    termColumn + (free < NARROW ? 2 : 4),
    content.snapshotColumns ? Math.min(40, Math.ceil(76 / content.snapshotColumns)) : 0,
  );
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
  const showsOnlyTerms = suffix > Math.max(3, fitting) || (fitting < 2 && content.hidesProgress && free >= SLIDE_ENTRIES);
  if (isMain && showsOnlyTerms && columns * termColumn <= free) return uniform(Math.floor(free / columns));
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
