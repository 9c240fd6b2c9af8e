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
