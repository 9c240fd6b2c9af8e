/** A line of a scenario file, and its division at a colon. */
import { FileTrouble } from './problem.ts';
import { tidyLine } from './tidy.ts';

/** A line without its comment, and where its text begins. */
export interface Line {
  readonly number: number;
  readonly text: string;
  readonly at: number;
}

export function keyOf({ text, at }: Line): { readonly key: string; readonly value: string; readonly at: number } {
  const colon = text.indexOf(':');
  if (colon < 0) throw new FileTrouble('expected', at + text.length, ':');
  const after = text.slice(colon + 1);
  // As in YAML, a number or a word may be in quotes.
  const value = after.trim().replace(/^"([\w.]+)"$/, '$1');
  return { key: text.slice(0, colon).trim(), value, at: at + colon + 1 + after.length - after.trimStart().length };
}

export function lineOf(raw: string, number: number): Line {
  const text = tidyLine(raw).trimEnd();
  return { number, text: text.trimStart(), at: text.length - text.trimStart().length + 1 };
}

/** The first colon outside quotes of either kind. */
export function colonIn(text: string): number {
  let quote = '';
  for (let i = 0; i < text.length; i++) {
    const sign = text.charAt(i);
    if (quote === '') {
      if (sign === ':') return i;
      if (sign === '"' || sign === "'") quote = sign;
    } else if (sign === quote) quote = '';
  }
  return -1;
}
