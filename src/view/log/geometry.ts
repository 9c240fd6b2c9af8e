/** The sizes of the log grid, in pixels. Cells shrink to their term numbers before the grid scrolls. */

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
}

export interface LogGeometry {
  /** Widths of the node names, the snapshots, one index, and the commit and progress columns (0: not shown). */
  readonly names: number;
  readonly snapshots: number;
  readonly column: number;
  readonly stats: number;
  /** The width of the whole grid; more than the box if it scrolls. */
  readonly width: number;
  /** Heights of a row and of its cells. The difference holds the marks under the cells. */
  readonly row: number;
  readonly cell: number;
  /** Cells show their commands, not only their terms. */
  readonly showsCommands: boolean;
  /** How many letters of a command fit into a cell. */
  readonly letters: number;
  readonly fontSize: number;
  /** The rows have room for the marks of matchIndex and nextIndex under their cells. */
  readonly hasMarks: boolean;
  /** Column titles and snapshots are abbreviated. */
  readonly isCompact: boolean;
  /** From index 10 on, every n-th index has a label. */
  readonly labelEvery: number;
}

/** The narrowest column with room for a command, and the lowest cell with room for a term above it. */
const COMMAND_COLUMN = 48;
const COMMAND_CELL = 29;
/** The narrowest column with room for a term and a command on one line. */
const ONE_LINE_COLUMN = 62;
/** The widths of a digit in a label, and of a letter in a cell, at 12 pixels. */
const DIGIT = 6.5;
const LETTER = 7;
/** The row of indexes and the label of the majority line. */
const HEADER_AND_FOOTER = 40;
/** The height of all rows that the panel beside the stage shows without scrolling, in a window of 768 pixels. */
const PANEL_ROWS = 212;
/** The main view leaves room for this many entries, so that a short log does not move as it grows. */
const RESERVED_COLUMNS = 5;

/** `sideStats` is the width of next, match and the progress state beside the stage. */
const WIDE = { names: 58, snapshots: 88, stats: 236, sideStats: 156 };
const COMPACT = { names: 44, snapshots: 46, stats: 160, sideStats: 120 };
/** A narrower grid, such as the one under the inset, has no room for those columns. */
const SIDE_STATS_FROM = 330;

const digitsOf = (value: number): number => String(value).length;
const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, Math.floor(value)));

export function logGeometry(place: LogPlace, box: { readonly width: number; readonly height: number }, content: LogContent): LogGeometry {
  const isMain = place === 'main';
  const fixedWidths = ({ names, snapshots, stats, sideStats }: typeof WIDE) => ({
    names: names + (content.labelLetters ? content.labelLetters * LETTER + 4 : 0),
    snapshots: content.hasSnapshots ? snapshots : 0,
    stats: isMain ? stats : box.width >= SIDE_STATS_FROM && content.columns > 0 ? sideStats : 0,
  });
  const freeWidth = ({ names, snapshots, stats }: ReturnType<typeof fixedWidths>) => box.width - names - snapshots - stats - 4;
  const isCompact = freeWidth(fixedWidths(WIDE)) < Math.max(4, content.columns) * (isMain ? 30 : COMMAND_COLUMN);
  const fixed = fixedWidths(isCompact ? COMPACT : WIDE);
  const free = freeWidth(fixed);
  const narrowest = Math.max(14, Math.ceil(digitsOf(content.highestTerm) * DIGIT) + 2);
  // The main view has one more column, for a nextIndex after the last entry.
  const needed = Math.max(1, content.columns + (isMain ? 1 : 0));
  const forCommand = clamp(content.commandLetters * LETTER + 6, 48, Math.max(48, Math.floor(free)));
  const widest = isMain ? Math.max(forCommand, clamp(free / RESERVED_COLUMNS, ONE_LINE_COLUMN, 132)) : forCommand;
  // A small grid that cannot hold the whole log anyway shows the last entries with their commands.
  const column = isMain || needed * narrowest <= free ? clamp(free / needed, narrowest, widest) : widest;
  const columns = isMain ? Math.max(needed, Math.min(RESERVED_COLUMNS, Math.floor(free / column))) : needed;
  const rail = isMain ? 10 : 4;
  const tallest = isMain ? clamp(column * 0.9, 34, 84) + rail : (content.rows < 8 || place === 'side' ? 34 : 19) + rail;
  const panelRow = Math.min(tallest, Math.max(COMMAND_CELL + rail, Math.floor(PANEL_ROWS / content.rows)));
  const row = place === 'panel' ? panelRow : clamp((box.height - HEADER_AND_FOOTER) / content.rows, isMain ? 22 : 18, tallest);
  const cell = row - (row < 28 ? Math.min(rail, isMain ? 7 : 3) : rail);
  const isOneLine = cell < COMMAND_CELL;
  const room = column - 4 - (isOneLine ? 14 : 0);
  const fontSize = clamp(Math.min(cell * 0.36, (12 * room) / (LETTER * Math.max(6, content.commandLetters))), 12, 20);
  return {
    ...fixed,
    column,
    width: fixed.names + fixed.snapshots + columns * column + fixed.stats,
    row,
    cell,
    showsCommands: column >= COMMAND_COLUMN && (!isOneLine || column >= ONE_LINE_COLUMN),
    letters: Math.max(6, Math.floor((12 * room) / (LETTER * fontSize))),
    fontSize,
    hasMarks: isMain,
    isCompact,
    labelEvery: [1, 2, 5, 10].find((every) => every * column >= digitsOf(content.lastIndex) * DIGIT + 2) ?? 10,
  };
}
