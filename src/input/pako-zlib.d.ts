/** The parts of pako's zlib port that inflate.ts uses. pako has no types of its own. */
declare module 'pako/lib/zlib/inflate.js' {
  export interface ZStream {
    input: Uint8Array;
    next_in: number;
    avail_in: number;
    total_in: number;
    output: Uint8Array;
    next_out: number;
    avail_out: number;
    total_out: number;
  }
  export function inflateInit2(stream: ZStream, windowBits: number): number;
  export function inflateReset(stream: ZStream): number;
  export function inflate(stream: ZStream, flush: number): number;
}

declare module 'pako/lib/zlib/crc32.js' {
  // biome-ignore lint/style/noDefaultExport: the module's only export.
  export default function crc32(crc: number, bytes: Uint8Array, length: number, offset: number): number;
}
