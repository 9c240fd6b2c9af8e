/** Reduces a screenshot to an indexed PNG of 216 colours, about a third of its size. The same pixels always give the same bytes. */
import { decode as decodePng, encode } from 'fast-png';

/** Levels of each of red, green and blue. */
const LEVELS = 6;

const intensity = (level: number): number => Math.round(((level % LEVELS) * 255) / (LEVELS - 1));
const PALETTE = Array.from({ length: LEVELS ** 3 }, (_, index) =>
  [Math.floor(index / LEVELS ** 2), Math.floor(index / LEVELS), index].map(intensity),
);

export interface Pixels {
  readonly width: number;
  readonly height: number;
  /** Bytes per pixel: 3 or 4. */
  readonly depth: number;
  readonly data: ArrayLike<number>;
}

export function smallPng(png: Buffer): Buffer {
  const { width, height, depth, data } = decode(png);
  const level = (offset: number): number => Math.round(((data[offset] ?? 0) / 255) * (LEVELS - 1));
  const indexes = new Uint8Array(width * height);
  for (let pixel = 0; pixel < indexes.length; pixel++) {
    const offset = pixel * depth;
    indexes[pixel] = (level(offset) * LEVELS + level(offset + 1)) * LEVELS + level(offset + 2);
  }
  return Buffer.from(encode({ width, height, channels: 1, palette: PALETTE, data: indexes }, { zlib: { level: 9 } }));
}

/** Decodes an RGB or RGBA PNG with eight bits per channel, which is what browsers write. Throws for any other kind. */
export function decode(png: Buffer): Pixels {
  const { width, height, depth, channels, data } = decodePng(png);
  if (depth !== 8 || channels < 3) throw new Error(`Expected an 8-bit RGB or RGBA PNG, not ${channels} channels of ${depth} bits.`);
  return { width, height, depth: channels, data };
}
