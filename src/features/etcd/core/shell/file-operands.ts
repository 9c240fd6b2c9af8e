/** Explains why a text program does not read a file. */
import type { World } from './world.ts';

/** Returns the error message, which begins with the path. */
export function whyNotRead({ host }: World, path: string): string {
  const kind = host?.files.kindOf(path);
  if (host === undefined || kind === undefined) return `${path}: No such file or directory`;
  if (kind === 'directory') return `${path}: Is a directory`;
  const isBinary = host.files.read(path).includes(0);
  return `${path}: ${isBinary ? 'Is a binary file, and the' : 'The'} text programs of this shell read only standard input`;
}
