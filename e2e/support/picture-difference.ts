/** Compares two renderings of one picture, with a tolerance for anti-aliasing and for glyphs that differ slightly. */
import { decode, type Pixels } from './small-png.ts';

/** Pixels by which an edge may be displaced. */
const REACH = 2;
/** Levels out of 255 by which a colour channel may differ. Chromium draws thin rotated patterns much paler than librsvg. */
const LEVELS = 36;
/** The side of the squares in which differing pixels are counted. */
const TILE = 32;

export interface Difference {
  /** The largest share of differing pixels in any square, from 0 to 1. A local measure, so that a small missing part counts. */
  readonly share: number;
  /** The top left corner of that square. */
  readonly x: number;
  readonly y: number;
}

export function pictureDifference(first: Buffer, second: Buffer): Difference {
  const [a, b] = [decode(first), decode(second)];
  const [width, height] = [Math.min(a.width, b.width), Math.min(a.height, b.height)];
  let worst: Difference = { share: 0, x: 0, y: 0 };
  for (let top = 0; top < height; top += TILE) {
    for (let left = 0; left < width; left += TILE) {
      let count = 0;
      for (let y = top; y < Math.min(height, top + TILE); y++) {
        for (let x = left; x < Math.min(width, left + TILE); x++) if (isUnmatched(a, b, x, y) || isUnmatched(b, a, x, y)) count++;
      }
      if (count / TILE ** 2 > worst.share) worst = { share: count / TILE ** 2, x: left, y: top };
    }
  }
  return worst;
}

/** True if the pixel's colour lies outside the range of colours around the same position in the other picture. */
function isUnmatched(picture: Pixels, other: Pixels, x: number, y: number): boolean {
  for (let channel = 0; channel < 3; channel++) {
    const value = levelAt(picture, x, y, channel);
    if (Math.abs(value - levelAt(other, x, y, channel)) <= LEVELS) continue;
    let [low, high] = [255, 0];
    for (let dy = -REACH; dy <= REACH; dy++) {
      for (let dx = -REACH; dx <= REACH; dx++) {
        const level = levelAt(other, x + dx, y + dy, channel);
        [low, high] = [Math.min(low, level), Math.max(high, level)];
      }
    }
    if (value < low - LEVELS || value > high + LEVELS) return true;
  }
  return false;
}

function levelAt({ width, height, depth, data }: Pixels, x: number, y: number, channel: number): number {
  const [column, row] = [Math.min(width - 1, Math.max(0, x)), Math.min(height - 1, Math.max(0, y))];
  return data[(row * width + column) * depth + channel] ?? 0;
}
