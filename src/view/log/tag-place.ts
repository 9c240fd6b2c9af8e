/** Finds room in a log row for a passing tag, which has no column of its own. */

interface Span {
  readonly from: number;
  readonly to: number;
}

interface RowRoom {
  /** The left and right edges of the box. */
  readonly start: number;
  readonly edge: number;
  /** The ends of the row's last entry, and of the last slot in sight. */
  readonly entriesEnd: number;
  readonly slotsEnd: number;
  /** The right edge of the column of configurations, which a tag covers only if it has to. */
  readonly membersEnd?: number | undefined;
  /** The left edge of the row's values, or `edge` if it shows none. */
  readonly valuesStart: number;
  /** The tag would be read as the row's voters, so it must not stand in their column. */
  readonly keepsMembers?: boolean;
  readonly hasLane: boolean;
  /** The part of the lane that a request or lost entries take. */
  readonly taken: Span | undefined;
}

/** `end`: after the slots, in place of the row's progress. `slots`: in place of its empty slots. */
export type TagLevel = 'lane' | 'end' | 'slots';

interface TagPlace extends Span {
  readonly level: TagLevel;
  /** Only the tag's first line has room. */
  readonly isBrief: boolean;
}

const GAP = 8;

/**
 * Prefers the lane, where the tag replaces nothing. Returns undefined if the tag would cover an entry or a value.
 * `isVerdict`: the tag is a vote or a rejection, which stays at the end of its row.
 */
export function tagPlace(room: RowRoom, widthAt: (level: TagLevel, isBrief: boolean) => number, isVerdict: boolean): TagPlace | undefined {
  const { start, edge, entriesEnd, slotsEnd, membersEnd = slotsEnd, valuesStart, hasLane, taken } = room;
  const within = (level: TagLevel, from: number, to: number, isBrief: boolean): TagPlace | undefined =>
    from + widthAt(level, isBrief) <= to ? { from, to, level, isBrief } : undefined;
  const besideValues = (isBrief: boolean): TagPlace | undefined => {
    const width = widthAt('lane', isBrief);
    const isFree = (left: number): boolean => taken === undefined || left >= taken.to || left + width + GAP <= taken.from;
    const from = hasLane && width <= edge - start ? [edge - width, start].find(isFree) : undefined;
    return from === undefined ? within('end', membersEnd, valuesStart, isBrief) : { from, to: from + width, level: 'lane', isBrief };
  };
  const overMembers = (isBrief: boolean): TagPlace | undefined => within('end', slotsEnd, valuesStart, isBrief);
  const emptyFrom = Math.max(entriesEnd, taken?.to ?? 0);
  const inSlots = within('slots', emptyFrom, slotsEnd, true);
  // The verdicts of several rows stay in one column.
  const partlyInSlots = within('end', Math.max(emptyFrom, Math.floor(valuesStart - widthAt('end', true))), valuesStart, true);
  const fallbacks = isVerdict
    ? [overMembers(false), besideValues(true), overMembers(true), partlyInSlots]
    : [besideValues(true), inSlots, ...(room.keepsMembers ? [] : [overMembers(false), overMembers(true)])];
  return besideValues(false) ?? fallbacks.find(Boolean);
}
