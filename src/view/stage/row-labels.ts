/** The labels around the head of a row: slots on its left for messages and requests, and the node's words on its right. */
import { range } from 'd3';
import type { NodeId } from '#raft';
import { fitText } from '../drawing/text-width.ts';
import { bandOf, placeOf, type RowColumns, type StageLayout, WORDS } from './layout.ts';
import type { NodeLines, NodeWordsPlace } from './node-labels.ts';
import type { Area, Size, Space } from './space.ts';

/** Pixels left of the heads: the lines on which messages travel down and up, and the right edge of the slots. */
export const TRUNK = { down: 12, up: 19, slots: 23 } as const;

/** Pixels by which a label may reach into the stage's padding. */
const OVERHANG = 2;

/** Returns the places of a label left of a head, at the distance `gap` and within its row. */
export function* slotsBeside(layout: StageLayout, node: NodeId, size: Size, gap: number = TRUNK.slots): Generator<Area> {
  if (layout.rows === undefined) return;
  const { left, headsStart, height } = layout.rows;
  const x = headsStart - gap - size.width / 2;
  if (x - size.width / 2 < left - OVERHANG) return;
  const pitch = size.height + 2;
  const offsets = [0, -pitch, pitch, -pitch / 2, pitch / 2].filter((offset) => Math.abs(offset) <= height / 2 - 8);
  const { top, bottom } = bandOf(layout, node).box;
  const inBand = (y: number): number => Math.max(top + size.height / 2, Math.min(bottom - size.height / 2, y));
  for (const offset of offsets) yield { ...size, x, y: inBand(placeOf(layout, node).y + offset) };
}

/** Pixels by which a name moves left, to get past the tokens on and beside the lines. */
const PAST_TOKENS = [0, 7, 14, 28];

export function nameSlots(layout: StageLayout, node: NodeId, size: Size): readonly Area[] {
  return PAST_TOKENS.flatMap((further) => [...slotsBeside(layout, node, size, TRUNK.slots + further)]);
}

/** Returns the places of a label in the column of slots throughout a node's band, nearest to its row first. */
export function slotsInBand(layout: StageLayout, node: NodeId, size: Size): readonly Area[] {
  const [own] = slotsBeside(layout, node, size);
  if (own === undefined) return [];
  const { top, bottom } = bandOf(layout, node).box;
  const heights = range(top + size.height / 2, bottom - size.height / 2 + 1);
  return heights.sort((a, b) => Math.abs(a - own.y) - Math.abs(b - own.y)).map((y) => ({ ...own, y }));
}

export const widestSlot = ({ left, headsStart }: RowColumns): number => headsStart - TRUNK.slots - left + OVERHANG;

export const widestWaitingLabel = ({ left, headsStart }: RowColumns): number => headsStart - TRUNK.down - left + OVERHANG;

/** Waiting messages have no arrows, so their labels stand closer to the head. A row with room for exactly two begins off its middle. */
export function waitingSlots(layout: StageLayout, node: NodeId, size: Size): readonly Area[] {
  const slots = [...slotsBeside(layout, node, size, TRUNK.down)];
  return Math.floor((layout.rows?.height ?? 0) / (size.height + 2)) === 2 ? slots.reverse() : slots;
}

/** Widths are upper estimates, so a node's words may exceed their column a little. */
const fitted = (text: string, width: number): string => fitText(text, width + 4, 12);

/** The narrowest column with room for a role. */
const WORDED_FROM = 50;

/** Returns a node's words for the column right of its head. `term` is given if the head is too small to show it. */
export function rowWords(layout: StageLayout, lines: NodeLines, term: readonly [long: string, short: string] | undefined): NodeWordsPlace {
  const { head = 0, wordsStart = 0, wordsEnd = 0, height = 0 } = layout.rows ?? {};
  const width = wordsEnd - wordsStart - 2;
  const room = Math.max(1, Math.min(3, Math.floor((height + 1) / WORDS.line)));
  const shortTerm = term === undefined ? '' : `${term[1]} `;
  const fits = (line: string): boolean => fitted(line, width) === line;
  // Two lines hold the role and the news if the term can stand before the role.
  const joinsTerm = room === 2 && lines.isNews && lines.title !== undefined && fits(shortTerm + lines.title);
  const prefix = room === 1 || joinsTerm ? shortTerm : '';
  // Only news is worth showing in part.
  const fact = lines.facts.find((each) => lines.isNews || fits(prefix + each));
  const alone = lines.summary !== undefined && fits(prefix + lines.summary) ? lines.summary : fact;
  // Where only one has room, the news replaces the role, which the shape shows too.
  const wanted = lines.isNews && !joinsTerm && room < (term === undefined ? 2 : 3) ? [undefined, alone] : [lines.title, fact];
  const [title, note] = width < WORDED_FROM ? [] : wanted;
  const isShared = prefix !== '' && (title ?? note) !== undefined;
  const termLine = isShared ? undefined : term?.[width < WORDED_FROM ? 1 : 0];
  const hasNote = note !== undefined && (title === undefined || room > (termLine === undefined ? 1 : 2));
  const shortened = (start: string, line: string): string =>
    fitted(start + (fits(start + line) ? line : (lines.shorter?.get(line) ?? line)), width);
  const words = {
    title: title && shortened(prefix, title),
    fact: hasNote ? shortened(title === undefined ? prefix : '', note) : undefined,
    term: termLine,
  };
  const count = Object.values(words).filter((line) => line !== undefined).length;
  return { ...words, x: wordsStart - head + width / 2, y: 0, width, height: count * WORDS.line, side: 1, cells: 0, isNews: lines.isNews };
}

/** Places a node's tally in the slot left of its head, which its own messages leave free. */
export function placeRowTally(layout: StageLayout, space: Space, node: NodeId, { tallies = [] }: NodeLines): NodeWordsPlace | undefined {
  const centre = placeOf(layout, node);
  for (const tally of tallies) {
    const size = { width: Math.max(...tally.map(({ width }) => width)), height: tally.length * WORDS.line };
    if (size.height > Math.max(2 * WORDS.line, (layout.rows?.height ?? 0) + 6)) continue;
    const area = space.place(slotsBeside(layout, node, size));
    if (area !== undefined)
      return {
        ...area,
        x: area.x - centre.x,
        y: area.y - centre.y,
        side: -1,
        tally,
        title: undefined,
        fact: undefined,
        cells: 0,
        isNews: false,
      };
  }
  return undefined;
}
