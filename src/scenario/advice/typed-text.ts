/**
 * Recovers a key or a value from the line as it was typed. The reader lowers the case of every word that it does not know to be one,
 * and the search for a correction changes spaces and signs.
 */
import { tidyLine } from '../file/tidy.ts';

/** The tidied text on both sides of a key or a value. */
export interface Surroundings {
  readonly before: string;
  readonly after: string;
}

/** Returns one key or value, in quotes if it was typed with a space, as in `20 ms`. */
export function typedWord(text: string, typed: string, around: Surroundings): string {
  const word = text.startsWith('"') ? text : spanOf(text, typed, around).text;
  return word !== text && /\s/.test(word) ? JSON.stringify(word) : word;
}

/** Returns a value of several words in quotes. At the end of the line, it keeps its punctuation. */
export function typedWords(text: string, typed: string, around: Surroundings): string {
  const span = spanOf(text, typed, around);
  return JSON.stringify(span.text + (/^[.!]+$/.test(span.rest) ? span.rest : ''));
}

/** Returns the characters apart from spaces, in lower case and ordinary width, each with its position. */
function lettersOf(text: string): readonly { readonly letter: string; readonly at: number }[] {
  return [...text.matchAll(/\S/g)].map(({ 0: letter, index }) => ({ letter: letter.normalize('NFKC').toLowerCase(), at: index }));
}

/** Finds `text` in the typed line. If it occurs several times, the occurrence with the most similar surroundings is chosen. */
function spanOf(text: string, typed: string, { before, after }: Surroundings): { readonly text: string; readonly rest: string } {
  const code = typed.slice(0, tidyLine(typed).length).trimEnd();
  const line = lettersOf(code);
  const agreement = (part: ReturnType<typeof lettersOf>, from: number, direction: 1 | -1): number => {
    const differs = part.findIndex(({ letter }, index) => line[from + direction * index]?.letter !== letter);
    return differs < 0 ? part.length : differs;
  };
  const [wanted, left, right] = [lettersOf(text), lettersOf(before).toReversed(), lettersOf(after)];
  const scoreOf = (start: number): number => agreement(left, start - 1, -1) + agreement(right, start + wanted.length, 1);
  const starts = [...line.keys()].filter((start) => agreement(wanted, start, 1) === wanted.length);
  const [best = -1] = starts.toSorted((a, b) => scoreOf(b) - scoreOf(a) || b - a);
  const [first, last] = [line[best], line[best + wanted.length - 1]];
  if (first === undefined || last === undefined) return { text, rest: '' };
  return { text: code.slice(first.at, last.at + 1), rest: code.slice(last.at + 1) };
}
