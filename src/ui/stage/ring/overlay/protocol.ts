/** The messages between the overlay and its worker. */
import type { Placement, Sprite } from './paint.ts';

export interface OverlayFrame {
  /** Comes with the first frame after the overlay has opened. `ratio`: canvas pixels for one unit of the picture. */
  readonly opens?: { readonly id: number; readonly canvas: OffscreenCanvas; readonly ratio: number } | undefined;
  /** The sprites that the worker does not have yet, by their numbers. A number may be reused. */
  readonly sprites: ReadonlyMap<number, Sprite>;
  /** Asks the worker for a sign of life. */
  readonly wantsReply: boolean;
  /** From back to front. */
  readonly marks: readonly (readonly [sprite: number, placement: Placement])[];
}

/** `ready`: the worker runs, and has its font. A number: the first frame of the canvas with this id is on the screen. */
export type OverlayReply = 'ready' | number;
