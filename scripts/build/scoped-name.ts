import { createHash } from 'node:crypto';

/** Names a class of a CSS module. Vite's default also appends the line number, which compresses badly. */
export function scopedName(name: string, _file: string, css: string): string {
  return `_${name}_${createHash('sha256').update(css).digest('hex').slice(0, 6)}`;
}
