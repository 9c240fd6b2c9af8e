/** Reads screenshots, and makes them smaller for the repository. */
import { decode as decodePng, encode } from 'fast-png';

export interface Pixels {
  readonly width: number;
  readonly height: number;
  /** Bytes per pixel: 3 or 4. */
  readonly depth: number;
  readonly data: ArrayLike<number>;
}

/** Rounds each channel to 16 levels, which compress better and stay far within the tolerance of `pictureDifference`. */
export function smallPng(png: Buffer): Buffer {
  const { width, height, depth, data } = decode(png);
  const rounded = Uint8Array.from(data, (level) => 17 * Math.round(level / 17));
  return Buffer.from(encode({ width, height, channels: depth, data: rounded }, { zlib: { level: 9 } }));
}

/** Decodes an RGB or RGBA PNG with eight bits per channel, which is what browsers write. Throws for any other kind. */
export function decode(png: Buffer): Pixels {
  const { width, height, depth, channels, data } = decodePng(png);
  if (depth !== 8 || channels < 3) throw new Error(`Expected an 8-bit RGB or RGBA PNG, not ${channels} channels of ${depth} bits.`);
  return { width, height, depth: channels, data };
}
