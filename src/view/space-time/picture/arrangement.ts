/** Places the marks of one event around its point on its lane. The layout and the shapes both read this. */
import type { Size } from '../../stage/space.ts';
import type { Mark } from '../model/diagram.ts';
import { type Grid, LOW_CELL } from './grid.ts';
import { acrossOf, alongOf, MARK_GAP, markSize } from './sizes.ts';

/** `along` and `across` lead from the event's point to the mark's centre. */
interface PlacedMark extends Size {
  readonly mark: Mark;
  readonly along: number;
  readonly across: number;
}

interface Arrangement {
  readonly marks: readonly PlacedMark[];
  /** The extent along the lane, from the event's point. */
  readonly start: number;
  readonly end: number;
}

/** Marks at the same place along the lane. */
interface Column {
  readonly onLane?: Mark;
  readonly above?: Mark | undefined;
}

/** From this distance between lanes, a replacement keeps both of its lines. */
const MIN_PITCH_FOR_HIGH_STACK = 52;

const EMPTY: Arrangement = { marks: [], start: 0, end: 0 };

/** Overwritten entries stand above their replacements, as in the logs. Without room there, they stand before them. */
export function stacksOverwritten({ isRoomy, isDown }: Grid): boolean {
  return isRoomy && !isDown;
}

/** The first mark that is not overwritten is centred on the event, and the others follow it. */
export function arrange(marks: readonly Mark[], grid: Grid): Arrangement {
  if (marks.length === 0) return EMPTY;
  const overwritten = marks.filter(({ isOverwritten }) => isOverwritten);
  const others = marks.filter(({ isOverwritten }) => !isOverwritten);
  if (overwritten.length > 0 && stacksOverwritten(grid)) {
    const cellHeight = grid.pitch < MIN_PITCH_FOR_HIGH_STACK ? LOW_CELL : grid.cellHeight;
    return placeColumns(stackedColumns(marks, overwritten), 0, { ...grid, cellHeight });
  }
  const columns = [...overwritten, ...others].map((onLane) => ({ onLane }));
  return placeColumns(columns, others.length > 0 ? overwritten.length : 0, grid);
}

/** An entry that nothing replaces at its index stands above an empty place. */
function stackedColumns(marks: readonly Mark[], overwritten: readonly Mark[]): readonly Column[] {
  const replacedBy = (mark: Mark): Mark | undefined => {
    if (mark.type === 'snapshot')
      return marks.some(({ type, isOverwritten }) => type === 'cell' && !isOverwritten) ? undefined : overwritten[0];
    return overwritten.find((old) => old.type === 'cell' && mark.type === 'cell' && old.index === mark.index);
  };
  const paired = new Set(marks.map((mark) => (mark.isOverwritten ? undefined : replacedBy(mark))));
  return marks.flatMap((mark): Column | [] => {
    if (!mark.isOverwritten) return { onLane: mark, above: replacedBy(mark) };
    return paired.has(mark) ? [] : { above: mark };
  });
}

/** `centred` is the position of the column that lies on the event's point. */
function placeColumns(columns: readonly Column[], centred: number, grid: Grid): Arrangement {
  const sizeAbove = (mark: Mark): Size => markSize(mark, { cellHeight: LOW_CELL });
  const extents = columns.map(({ onLane, above }) =>
    Math.max(onLane === undefined ? 0 : alongOf(markSize(onLane, grid), grid), above === undefined ? 0 : sizeAbove(above).width),
  );
  const start = -extents.slice(0, centred).reduce((sum, extent) => sum + extent + MARK_GAP, (extents[centred] ?? 0) / 2);
  const marks: PlacedMark[] = [];
  let edge = start;
  for (const [position, { onLane, above }] of columns.entries()) {
    const extent = extents[position] ?? 0;
    const along = edge + extent / 2;
    if (onLane !== undefined) marks.push({ mark: onLane, along, across: 0, ...markSize(onLane, grid) });
    if (above !== undefined) marks.push({ mark: above, along, across: -(grid.cellHeight + LOW_CELL) / 2 - 1, ...sizeAbove(above) });
    edge += extent + MARK_GAP;
  }
  return { marks, start, end: edge - MARK_GAP };
}

/** Returns how far the marks reach from the lane's centre: towards the first lane, and towards the last. */
export function reachOf(marks: readonly PlacedMark[], grid: Grid): readonly [near: number, far: number] {
  const towards = (side: number): number => Math.max(0, ...marks.map((each) => side * each.across + acrossOf(each, grid) / 2));
  return [towards(-1), towards(1)];
}
