/** The slots left of the head of a row, for the labels of messages and clients. */
import { range } from 'd3';
import type { NodeId } from '#raft';
import { bandOf, placeOf, type RowColumns, type StageLayout } from './layout.ts';
import type { Area, Size } from './space.ts';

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

/** Returns the places of a label in the column of slots, in its node's band and within `reach` pixels of its row, the nearest first. */
export function slotsInBand(layout: StageLayout, node: NodeId, size: Size, reach: number): readonly Area[] {
  const [own] = slotsBeside(layout, node, size);
  if (own === undefined) return [];
  const { top, bottom } = bandOf(layout, node).box;
  const heights = range(0, reach + 1, 2).flatMap((offset) => [own.y + offset, own.y - offset]);
  return heights.filter((y) => y >= top + size.height / 2 && y <= bottom - size.height / 2).map((y) => ({ ...own, y }));
}

export const widestSlot = ({ left, headsStart }: RowColumns): number => headsStart - TRUNK.slots - left + OVERHANG;

export const widestWaitingLabel = ({ left, headsStart }: RowColumns): number => headsStart - TRUNK.down - left + OVERHANG;

/** Waiting messages have no arrows, so their labels stand closer to the head. A row with room for exactly two begins off its middle. */
export function waitingSlots(layout: StageLayout, node: NodeId, size: Size): readonly Area[] {
  const slots = [...slotsBeside(layout, node, size, TRUNK.down)];
  return Math.floor((layout.rows?.height ?? 0) / (size.height + 2)) === 2 ? slots.reverse() : slots;
}
