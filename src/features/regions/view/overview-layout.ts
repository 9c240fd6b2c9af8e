/** Fits the Regions view into its box: replicas shrink first, then lose their fixed slots, and only then does the view scroll. */

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Pixels. `replica` and `row` are the smallest width and height of a replica, including the gap to the next one. */
export const SIZES = { replica: 26, row: 20, comfortableRow: 26, column: 58, columnGap: 4, padding: 3 } as const;

export interface ColumnLayout {
  /** Replicas side by side in one column. */
  readonly perRow: number;
  readonly rows: number;
  /** True: each region has the same slot in every column. False: the replicas are packed to save space. */
  readonly hasSlots: boolean;
  /** The level of detail of a replica. Each adds to the one before: its name, its mark, the shape of its role, its term, its applied index. */
  readonly detail: 'name' | 'mark' | 'role' | 'term' | 'state';
}

/** The least width of a replica, in pixels, for each level of detail. */
const DETAILS = [
  ['state', 120],
  ['term', 90],
  ['role', 60],
  ['mark', 44],
] as const;

/** `size`: the space for the replicas of all columns. `mostReplicas`: the number of replicas on the fullest node. */
export function columnLayout(size: Size, nodes: number, regions: number, mostReplicas: number): ColumnLayout {
  const columnWidth = Math.max(SIZES.column, (size.width - (nodes - 1) * SIZES.columnGap) / nodes);
  const width = columnWidth - 2 * SIZES.padding;
  const mostPerRow = Math.max(1, Math.floor(width / SIZES.replica));
  const perRowFor = (count: number, rowHeight: number) => Math.max(1, Math.ceil(count / Math.max(1, Math.floor(size.height / rowHeight))));
  const slotsPerRow = [SIZES.comfortableRow, SIZES.row].map((height) => perRowFor(regions, height)).find((count) => count <= mostPerRow);
  const perRow = slotsPerRow ?? Math.min(mostPerRow, perRowFor(mostReplicas, SIZES.row));
  const hasSlots = slotsPerRow !== undefined;
  const replicaWidth = width / perRow;
  return {
    perRow,
    rows: Math.max(1, Math.ceil((hasSlots ? regions : mostReplicas) / perRow)),
    hasSlots,
    detail: DETAILS.find(([, least]) => replicaWidth >= least)?.[0] ?? 'name',
  };
}

/** Pixels of a segment of the key range: its least width, and the width from which it has room for words. */
const SEGMENT = { least: 30, roomy: 136 } as const;

export interface RangeLayout {
  readonly perRow: number;
  /** Segments show words instead of symbols, and their keys and epoch. */
  readonly isRoomy: boolean;
}

/** The key range takes two rows if that avoids scrolling. */
export function rangeLayout(width: number, regions: number): RangeLayout {
  const fitting = Math.floor(width / SEGMENT.least);
  const perRow = regions > fitting && regions <= 2 * fitting ? Math.ceil(regions / 2) : regions;
  return { perRow, isRoomy: width / perRow >= SEGMENT.roomy };
}

/** Characters of a key that the key range shows. */
const KEY_LENGTH = 8;

/** Returns a key as the key range shows it, and its width in monospace columns. Characters outside ASCII count as two. */
export function keyLabel(key: string): { readonly text: string; readonly columns: number } {
  const all = [...key];
  const shown = all.length > KEY_LENGTH ? [...all.slice(0, KEY_LENGTH - 1), '…'] : all;
  return { text: shown.join(''), columns: shown.reduce((sum, character) => sum + (character > '~' ? 2 : 1), 0) };
}
