/**
 * Texts of the catalogue that nothing says. A text counts as said where its key stands in a file beside the key above it, by name or
 * because the key above it is looked into by a value (`property[violation.property]`).
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesUnder } from './literals.ts';

/** The paths of all texts in a catalogue. */
export function pathsOf(value: unknown, above: readonly string[] = []): readonly (readonly string[])[] {
  if (typeof value !== 'object' || value === null) return [above];
  return Object.entries(value).flatMap(([key, inner]) => pathsOf(inner, [...above, key]));
}

/** What stands in one file: its words, and those of them that are looked into by a value. */
interface FileWords {
  readonly words: ReadonlySet<string>;
  readonly lookedInto: ReadonlySet<string>;
}

function wordsOf(source: string): FileWords {
  const code = source.replaceAll(/\/\*[\s\S]*?\*\/|(?<!:)\/\/.*/g, '');
  const lookedInto = new Set([...code.matchAll(/([\w$]+)\)?\??\.?\[(?!\])/g)].map(([, word]) => word ?? ''));
  // A table that was given another name: { when: words } … words[status].
  for (const [, key = '', name = ''] of code.matchAll(/([\w$]+): ([\w$]+)/g)) if (lookedInto.has(name)) lookedInto.add(key);
  return { words: new Set(code.match(/[\w$]+(?:-[\w$]+)*/g)), lookedInto };
}

/** The texts that no source says. `sources`: all but the catalogues themselves. */
export function unsaid(paths: readonly (readonly string[])[], sources: readonly string[]): readonly string[] {
  return unsaidIn(sources.map(wordsOf), paths);
}

function unsaidIn(files: readonly FileWords[], paths: readonly (readonly string[])[]): readonly string[] {
  return paths.filter((path) => !isSaid(files, path)).map((path) => path.join('.'));
}

/** Tables with a line for each code of another layer: the code must stand there, be it put together of two words (`link.cut-off`). */
const BY_CODE = ['notices', 'presets', 'events.droppedBecause'];

/** What the sentences of a run are called where they are told. */
const ALSO: Readonly<Record<string, string>> = { events: 't', not: 'whyNotWords' };

function isSaid(files: readonly FileWords[], path: readonly string[]): boolean {
  const table = BY_CODE.find((each) => path.join('.').startsWith(`${each}.`))?.split('.').length;
  if (table === undefined) return files.some((file) => says(file, path));
  const code = path[table]?.split('.').at(-1) ?? '';
  return files.some(({ words }) => words.has(code));
}

function says({ words, lookedInto }: FileWords, path: readonly string[]): boolean {
  return path.every((key, place) => {
    const above = path[place - 1];
    // The first keys are handed from file to file under other names; the last two tell.
    if (place < path.length - 2) return true;
    return words.has(key) || words.has(ALSO[key] ?? key) || (above !== undefined && lookedInto.has(above));
  });
}

/** Reads the sources under `root` once, and returns a function that lists the texts of a catalogue that they do not say. */
export function unsaidUnder(root: string): (catalogue: unknown) => readonly string[] {
  const files = filesUnder(join(root, 'src'), /\.tsx?$/).filter(
    (path) => !/\.test\.ts|testkit|[\\/]text[\\/](?:en|zh)(?:[\\/][\w-]+)?\.ts$/.test(path),
  );
  const said = files.map((path) => wordsOf(readFileSync(path, 'utf8')));
  return (catalogue) => unsaidIn(said, pathsOf(catalogue));
}
