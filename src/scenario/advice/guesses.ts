/** A guess at what a faulty step means, and the ways to build one guess from others. */
import type { Meaning, Note } from './text/en.ts';

/** A possible replacement for a faulty text. It is shown only if it parses. */
export interface Guess {
  readonly lines: readonly string[];
  /** Says what the lines do, where the faulty text could also mean something else. */
  readonly meaning?: Meaning | undefined;
  /** The second likely meaning of the text. */
  readonly other?: Reading | undefined;
  readonly notes?: readonly Note[];
}

interface Reading {
  readonly lines: readonly string[];
  readonly meaning: Meaning;
}

export function reading(meaning: Meaning, lines: string | readonly string[] | undefined): Reading {
  return { meaning, lines: [lines ?? []].flat() };
}

/** Offers two meanings, the likelier first. A reading without lines is left out. */
export function either(first: Reading, second: Reading): Guess {
  if (first.lines.length === 0) return second;
  return second.lines.length === 0 ? first : { ...first, other: second };
}

export function withNotes(guess: Guess, ...notes: readonly (Note | undefined)[]): Guess {
  return { ...guess, notes: [...new Set([...(guess.notes ?? []), ...notes.flatMap((note) => note ?? [])])] };
}

/** Joins the guesses for the parts of a text. The first part that has two meanings gives the whole its two meanings. */
export function combine(parts: readonly Guess[], join: (lines: readonly (readonly string[])[]) => readonly string[]): Guess {
  const ambiguous = parts.find(({ other }) => other !== undefined);
  const other = ambiguous?.other;
  return withNotes(
    {
      lines: join(parts.map(({ lines }) => lines)),
      meaning: (ambiguous ?? parts.find(({ meaning }) => meaning !== undefined))?.meaning,
      other: other && reading(other.meaning, join(parts.map((part) => (part === ambiguous ? other : part).lines))),
    },
    ...parts.flatMap(({ notes = [] }) => notes),
  );
}

/** Changes the lines of both meanings. */
export function changeLines(guess: Guess, change: (lines: readonly string[]) => readonly string[]): Guess {
  return combine([guess], ([lines = []]) => change(lines));
}

export function mapLines(guess: Guess | undefined, change: (line: string) => string): Guess | undefined {
  return guess && changeLines(guess, (lines) => lines.map(change));
}

/** Joins the guesses for two or more parts. Returns undefined if any part has none. */
export function allOf(parts: readonly string[], guessOf: (part: string) => Guess | undefined): Guess | undefined {
  if (parts.length < 2) return undefined;
  const guesses: Guess[] = [];
  for (const part of parts) {
    const guess = guessOf(part);
    if (guess === undefined) return undefined;
    guesses.push(guess);
  }
  return combine(guesses, (lines) => lines.flat());
}
