import type { Box } from '../layout.ts';
import type { Area } from '../space.ts';
import { APART, boxOf, sharesHeight } from './free-span.ts';

/** The room for one label. */
export interface Slot extends Box {
  /** The label is centred here, as far as the slot allows. */
  readonly x: number;
}

export function slotWidth(slot: Slot | undefined): number {
  return slot === undefined ? 0 : slot.right - slot.left;
}

/** Returns the left edge of a label of a width in its slot. */
export function leftIn({ x, left, right }: Slot, width: number): number {
  return Math.max(left, Math.min(right - width, x - width / 2));
}

/** Returns the part of a slot around its label's place that the obstacles leave. */
export function narrowed(slot: Slot, obstacles: readonly Area[]): Slot {
  let { left, right } = slot;
  for (const other of obstacles.map(boxOf).filter((each) => sharesHeight(each, slot))) {
    if (other.right <= left || other.left >= right) continue;
    if (other.left + other.right > 2 * slot.x) right = Math.min(right, other.left - APART / 2);
    else left = Math.max(left, other.right + APART / 2);
  }
  return { ...slot, left, right };
}

/** Returns the slot that fills an area. Its label stands as near to `x` as it can. */
export function slotAt(area: Area, x: number): Slot {
  return { ...boxOf(area), x };
}

/** Divides a slot into lines of equal height, from top to bottom. */
export function linesIn(slot: Slot, count: number): readonly Slot[] {
  const height = (slot.bottom - slot.top) / count;
  return Array.from({ length: count }, (_, line) => ({ ...slot, top: slot.top + line * height, bottom: slot.top + (line + 1) * height }));
}

/** Returns the area that a label of a width takes in its slot. */
export function usualAreaIn(slot: Slot, width: number): Area {
  return { x: leftIn(slot, width) + width / 2, y: (slot.top + slot.bottom) / 2, width, height: slot.bottom - slot.top };
}
