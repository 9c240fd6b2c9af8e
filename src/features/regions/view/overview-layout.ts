/** Fits the Regions view into its box: rows and columns shrink to the least size that holds a word, and then the view scrolls. */

interface Size {
  readonly width: number;
  readonly height: number;
}

/** All lengths are pixels. */
export interface GridLayout {
  readonly width: number;
  /** The widths of the regions' labels, of one node's column, and of the heat map. */
  readonly label: number;
  readonly column: number;
  readonly heat: number;
  /** From the edge of a column to its replicas. */
  readonly gap: number;
  /** The heights of the nodes' names, of a row, of a replica, and of the rows that are in sight. */
  readonly header: number;
  readonly row: number;
  readonly cell: number;
  readonly rowsHeight: number;
  /** The height of the packets' lane, its number of tracks, and the height of one. */
  readonly lane: number;
  readonly tracks: number;
  readonly track: number;
  readonly font: number;
  readonly packetFont: number;
  /** A replica has room for two lines. */
  readonly isTall: boolean;
  readonly isNarrow: boolean;
}

type GridParts = Partial<Record<'hasZones' | 'hasSyncs' | 'hasHeat', boolean>>;

const ROW = { least: 14, scrolling: 24, tall: 38, tallOnLarge: 56, most: 150 } as const;
const LEAST_COLUMN = 52;
const ARROWHEAD = 9;
const SYNCS = 20;

function clamp(least: number, value: number, most: number): number {
  return Math.floor(Math.max(least, Math.min(most, value)));
}

export function gridLayout(
  { width, height }: Size,
  nodes: number,
  regions: number,
  { hasZones, hasSyncs, hasHeat }: GridParts = {},
): GridLayout {
  const [isLarge, isNarrow] = [width >= 760 && height >= 300, width < 480];
  const label = isLarge ? 196 : isNarrow ? 66 : 108;
  const heat = hasHeat ? Math.floor(width * 0.2) : 0;
  const column = clamp(LEAST_COLUMN, (width - label - heat) / nodes, width);
  const header = (isLarge || column < 105 ? 30 : 17) + (hasZones ? (isLarge ? 28 : 18) : 0);
  const track = isLarge ? 29 : 21;
  const space = height - header - ARROWHEAD - (hasSyncs ? SYNCS : 0) - 1;
  const scrolls = regions * ROW.least + track > space;
  const tracks = scrolls && isLarge ? 2 : clamp(1, (space - regions * (regions > 4 ? ROW.scrolling : 50)) / track, 3);
  const rowsHeight = space - tracks * track;
  const row = scrolls && isLarge ? ROW.scrolling : clamp(ROW.least, rowsHeight / regions, ROW.most);
  const isTall = row >= (isLarge ? ROW.tallOnLarge : ROW.tall);
  const cell = isTall ? clamp(32, row * 0.62, 80) : Math.max(ROW.least - 1, Math.round(row * 0.8));
  const font = clamp(12, Math.min(isTall ? cell / 2.5 : cell * 0.7, column / 9.5), isLarge ? (isTall ? 22 : 16) : 14);
  const gap = clamp(2, (column - 44) / 8, 28);
  const lane = ARROWHEAD + tracks * track;
  const packetFont = isLarge ? 15 : 12;
  return {
    width: label + nodes * column + heat,
    label,
    column,
    heat,
    gap,
    header,
    row,
    cell,
    rowsHeight,
    lane,
    tracks,
    track,
    font,
    packetFont,
    isTall,
    isNarrow,
  };
}

/** Characters of a key that the key range shows. */
const KEY_LENGTH = 8;

/** Returns a key as the key range shows it, and its width in monospace columns. Characters outside ASCII count as two. */
export function keyLabel(key: string): { readonly text: string; readonly columns: number } {
  const all = [...key];
  const shown = all.length > KEY_LENGTH ? [...all.slice(0, KEY_LENGTH - 1), '…'] : all;
  return { text: shown.join(''), columns: shown.reduce((sum, character) => sum + (character > '~' ? 2 : 1), 0) };
}
