/**
 * The places of the labels in rows. The badge and a line of the note have a column right of the head. The client stands left of the
 * head, in the lane of the messages, and so do the cause, a tally and any news that the column cannot hold.
 */
import type { NodeId } from '#raft';
import { bandOf, placeOf, type RowColumns, type StageLayout } from '../layout.ts';
import { slotsInBand, widestSlot } from '../row-labels.ts';
import type { Area, Space } from '../space.ts';
import type { ClientSlot, LabelPlaces, NotePart } from './label-places.ts';
import { labelSizes } from './label-sizes.ts';
import { isAmber, isImportant, leastWidth, type NoteItem } from './note.ts';
import { linesIn, type Slot, slotAt, slotWidth } from './slot.ts';

const SIZES = labelSizes('head');
/** The height of a line in the column. */
const LINE = 16;
/** The lowest row with a line under the badge, and the lowest whose badge can stay level with the head above that line. */
const LEAST_ROW = { twoLines: 31, level: 44 };
/** The width of the longest usual badge. In a low row, the note follows it. */
const BADGE_WIDTH = 88;
/** Pixels by which the column reaches into the padding of the head and of the logs. */
const OVERHANG = { left: 2, right: 4 };
/** Pixels between a badge and the logs, and the width of "stale leader". */
const BADGE_GAP = 3;
const LONGEST_ROLE = 72;
/** The width that a label tries if something else stands in the lane. */
const NARROW_LANE = 80;
/** Pixels from the middle of a row within which a label plainly belongs to it. */
const LEVEL = 6;

function columnOf(layout: StageLayout, { wordsStart, wordsEnd, height }: RowColumns, node: NodeId): Record<'badge' | 'note', Slot> {
  const { y } = placeOf(layout, node);
  const right = Math.min(wordsEnd + OVERHANG.right, layout.bounds.right);
  const line = (top: number, left: number = wordsStart - OVERHANG.left): Slot => ({ x: left, left, right, top, bottom: top + LINE });
  if (height < LEAST_ROW.twoLines) {
    const badge = { ...line(y - LINE / 2), right: Math.min(right, wordsStart + BADGE_WIDTH) };
    return { badge, note: line(badge.top, badge.right) };
  }
  const top = Math.min(y - (height < LEAST_ROW.level ? 0.75 : 0.5) * LINE, bandOf(layout, node).box.bottom - 2 * LINE);
  // A badge keeps clear of the first entry's outline, unless it needs that room for its words.
  const holdsTerm = layout.detail === 'head' || layout.detail === 'tiny';
  const badgeEnd = holdsTerm ? right : Math.max(wordsEnd - BADGE_GAP, wordsStart + LONGEST_ROLE);
  return { badge: { ...line(top), right: Math.min(right, badgeEnd) }, note: line(top + LINE) };
}

export function rowPlaces(layout: StageLayout, rows: RowColumns, space: Space, hasWaiting: boolean): LabelPlaces {
  const widths = [widestSlot(rows), NARROW_LANE];
  const offsetOf = (node: NodeId, { y }: Area): number => Math.abs(y - placeOf(layout, node).y);

  /** Returns the free part of the lane that is nearest to the node's row, at most `reach` pixels from it. */
  function inLane(node: NodeId, height: number, reach: number): Area | undefined {
    for (const width of widths) {
      const free = slotsInBand(layout, node, { width, height }, reach).find((area) => space.isFree(area));
      if (free !== undefined) return free;
    }
    return undefined;
  }

  function clients(node: NodeId, requests: number): readonly ClientSlot[] {
    const height = 2 * SIZES.clientLine;
    const pair = requests > 1 && rows.height >= LEAST_ROW.level ? inLane(node, 2 * height + 4, rows.height / 2) : undefined;
    if (pair !== undefined) return linesIn(slotAt(pair, rows.head), 2).map((slot) => ({ ...slot, isApart: true }));
    const withFigure = rows.height >= LEAST_ROW.level && !hasWaiting ? inLane(node, height + SIZES.figure, LEVEL) : undefined;
    const area = withFigure ?? inLane(node, height, LEVEL) ?? inLane(node, height, layout.height);
    if (area === undefined) return [];
    return [{ ...slotAt(area, rows.head), isApart: offsetOf(node, area) > LEVEL || rows.height < LEAST_ROW.twoLines }];
  }

  function laneLines(node: NodeId, items: readonly NoteItem[]): readonly Slot[] {
    const needsTwo = items.length > 1 || items.some((item) => leastWidth(item, SIZES) > widestSlot(rows));
    for (const reach of [LEVEL, LEAST_ROW.level]) {
      for (const count of needsTwo ? [2, 1] : [1]) {
        const area = inLane(node, count * SIZES.line, reach);
        if (area !== undefined) return linesIn(slotAt(area, rows.head), count);
      }
    }
    return [];
  }

  function note(node: NodeId, items: readonly NoteItem[]): readonly NotePart[] {
    const line = columnOf(layout, rows, node).note;
    const isLaneFree = !hasWaiting && inLane(node, SIZES.line, LEVEL) !== undefined;
    const fitting = items.filter((item) => leastWidth(item, SIZES) <= slotWidth(line));
    const words = fitting.filter((item) => item.type === 'words' && !isAmber(item.tone));
    const inColumn = isLaneFree || words.some(isImportant) ? words : fitting;
    const rest = items.filter((item) => item !== inColumn[0] && isImportant(item));
    return [
      { lines: [line], items: inColumn.filter((item) => !rest.includes(item)) },
      { lines: rest.length === 0 ? [] : laneLines(node, rest), items: rest },
    ];
  }

  return { badge: (node) => columnOf(layout, rows, node).badge, clients, note };
}
