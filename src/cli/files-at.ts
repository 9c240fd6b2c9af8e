import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The path itself; of a folder all files below it that end so, in the order of their names. */
export function filesAt(path: string, ending: string): readonly string[] {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) return [path];
  const names = readdirSync(path, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith(ending));
  return names.sort().map((name) => join(path, name));
}
