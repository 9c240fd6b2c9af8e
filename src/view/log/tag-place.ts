/** Finds room in a log row for a passing tag, which has no column of its own. */

interface Span {
  readonly from: number;
  readonly to: number;
}

interface RowRoom {
  /** The part of the entries' columns that is in sight, and the left and right edges of the box. */
  readonly visible: Span;
  readonly start: number;
  readonly edge: number;
  /** The end of the last index's column, and of the last cell that this row fills or marks. */
  readonly logsEnd: number;
  readonly rowEnd: number;
  readonly hasLane: boolean;
  /** The part of the lane that a request or lost entries take. */
  readonly taken: Span | undefined;
}

interface TagPlace {
  readonly left: number;
  readonly level: 'row' | 'lane';
}

const GAP = 8;

/** Prefers the empty slots, then the lane. Returns undefined if the tag would cover entries. */
export function tagPlace(room: RowRoom, widths: Readonly<Record<TagPlace['level'], number>>): TagPlace | undefined {
  const { visible, start, edge, logsEnd, rowEnd, hasLane, taken } = room;
  const after = (end: number): TagPlace | undefined => {
    const left = Math.max(visible.from, end) + GAP;
    return left + widths.row <= visible.to ? { left, level: 'row' } : undefined;
  };
  const isFree = (left: number): boolean => taken === undefined || left >= taken.to || left + widths.lane + GAP <= taken.from;
  const last = edge - widths.lane;
  const left = hasLane ? [Math.min(visible.from, last), last, start].find(isFree) : undefined;
  const above: TagPlace | undefined = left === undefined ? undefined : { left, level: 'lane' };
  return after(logsEnd) ?? above ?? after(rowEnd);
}
