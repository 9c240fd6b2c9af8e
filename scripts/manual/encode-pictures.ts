/** Turns screenshots into small files: PNG and animated GIF, both with a palette. */
import { decode, encode } from 'fast-png';
import { applyPalette, GIFEncoder, quantize } from 'gifenc/dist/gifenc.esm.js';

export interface AnimationFrame {
  readonly png: Uint8Array;
  readonly millis: number;
}

function pixelsOf(png: Uint8Array): { readonly width: number; readonly height: number; readonly rgba: Uint8Array } {
  const { width, height, channels, data } = decode(png);
  const rgba = new Uint8Array(width * height * 4).fill(255);
  for (let pixel = 0; pixel < width * height; pixel++)
    for (let channel = 0; channel < 3; channel++) rgba[pixel * 4 + channel] = data[pixel * channels + channel] ?? 0;
  return { width, height, rgba };
}

/** More colours make the files larger without a visible gain, and the package holds each picture twice. */
const PNG_COLOURS = 128;

export function palettePng(png: Uint8Array): Uint8Array {
  const { width, height, rgba } = pixelsOf(png);
  const palette = quantize(rgba, PNG_COLOURS);
  return encode({ width, height, channels: 1, palette, data: applyPalette(rgba, palette) }, { zlib: { level: 9 } });
}

/** The frames share one palette, and each holds only the pixels that changed. */
export function animatedGif(frames: readonly AnimationFrame[]): Uint8Array {
  const pictures = frames.map(({ png, millis }) => ({ ...pixelsOf(png), millis }));
  const samples = pictures.filter((_, i) => i % 8 === 0).map(({ rgba }) => rgba);
  const colours = quantize(new Uint8Array(Buffer.concat(samples)), 63);
  const [palette, transparentIndex] = [[...colours, [0, 0, 0]], colours.length];
  const gif = GIFEncoder();
  let previous: Uint8Array | undefined;
  for (const { width, height, rgba, millis } of pictures) {
    const [indexes, before] = [applyPalette(rgba, colours), previous];
    const changed = indexes.map((index, i) => (index === before?.[i] ? transparentIndex : index));
    gif.writeFrame(changed, width, height, {
      palette: before ? undefined : palette,
      delay: millis,
      transparent: true,
      transparentIndex,
      dispose: 1,
    });
    previous = indexes;
  }
  gif.finish();
  return gif.bytes();
}
