import type { DiskFiles } from './machines.ts';

export function sameFiles(a: DiskFiles, b: DiskFiles | undefined): boolean {
  return JSON.stringify(a, bytesAsText) === JSON.stringify(b, bytesAsText);
}

/** Trailing zeros of a page may be stored or not. */
function bytesAsText(_key: string, value: unknown): unknown {
  return value instanceof Uint8Array ? value.toString().replace(/(,0)+$/, '') : value;
}
