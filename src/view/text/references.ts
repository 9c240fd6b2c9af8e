/**
 * References from the words of a sentence to the nodes and log entries that they name.
 *
 * A text declares one with `refer`, which appends a tag to the words. The catalogues that components use drop all tags.
 * The description of a step uses `withReferences` instead, and turns its tagged strings into sentences with `sentenceOf`.
 */

export interface Reference {
  readonly type: 'node' | 'entry';
  /** Node ids, or log indexes. */
  readonly numbers: readonly number[];
}

export interface Sentence {
  readonly text: string;
  /** The texts of the parts add up to `text`. */
  readonly parts: readonly { readonly text: string; readonly reference?: Reference }[];
}

/** A tag holds the type, the length of the words before it, and the numbers. Its delimiters are Unicode noncharacters, which are meant for such use. */
const TAG = /\uFDD0(node|entry) (\d+) ([\d,]+)\uFDD1/g;
/** The most entries in one reference: the last ones of its range. */
const MAX_ENTRIES = 64;
const TAGGED = Symbol('tagged');

export function refer(type: Reference['type'], numbers: readonly number[], words: string): string {
  return numbers.length > 0 && numbers.every((number) => Number.isSafeInteger(number) && number > 0)
    ? `${words}\uFDD0${type} ${words.length} ${numbers.join()}\uFDD1`
    : words;
}

export function referToEntries(from: number, to: number, words: string): string {
  const length = Math.min(MAX_ENTRIES, to - from + 1);
  return refer(
    'entry',
    Array.from({ length }, (_, offset) => to - length + 1 + offset),
    words,
  );
}

export function sentenceOf(tagged: string): Sentence {
  const parts: Sentence['parts'][number][] = [];
  let end = 0;
  for (const { 0: tag, 1: type, 2: length, 3: numbers = '', index } of tagged.matchAll(TAG)) {
    const start = Math.max(end, index - Number(length));
    const reference = { type: type as Reference['type'], numbers: numbers.split(',').map(Number) };
    parts.push({ text: tagged.slice(end, start) }, { text: tagged.slice(start, index), reference });
    end = index + tag.length;
  }
  return { text: tagged.replace(TAG, ''), parts: [...parts, { text: tagged.slice(end) }].filter(({ text }) => text !== '') };
}

/** Returns a copy of a catalogue whose functions drop the tags. */
export function withoutReferences<Texts>(texts: Texts): Texts {
  if (typeof texts === 'function') {
    return ((...values: readonly unknown[]): unknown => {
      const result: unknown = texts(...values);
      return typeof result === 'string' ? result.replace(TAG, '') : result;
    }) as Texts;
  }
  if (typeof texts !== 'object' || texts === null || Array.isArray(texts)) return texts;
  const plain = { ...texts };
  for (const key in plain) if (typeof plain[key] !== 'string') plain[key] = withoutReferences(plain[key]);
  return Object.defineProperty(plain, TAGGED, { value: texts });
}

/** Returns the catalogue with the tagged form of each section. */
export function withReferences<Texts extends object>(catalogue: Texts): Texts {
  return Object.fromEntries(Object.entries(catalogue).map(([key, section]) => [key, section[TAGGED] ?? section])) as Texts;
}
