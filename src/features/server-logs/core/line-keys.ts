/** Recognizes a line in any file without keeping its text. */
import type { Fact } from './facts.ts';
import type { OpenLine } from './read/open-line.ts';
import { type Micros, SECOND } from './time.ts';

/** Copies of a line have the same key. Different lines of one member almost never do. */
export type LineKey = number;

/** The keys of the lines that each counting fact stands for. */
export type LineKeys = Map<Fact, LineKey[]>;

/** Keeps the keys of different texts from the same second apart. A time plus a digest times this is still an exact number. */
const SPREAD = 2 ** 20;

const FNV_PRIME = 0x0100_0193;
/** Spreads the repetitions of a line, so that they do not get the digests of similar lines. */
const GOLDEN_RATIO = 0x9e37_79b1;

function digestOf(text: string): number {
  let digest = 0;
  for (let at = 0; at < text.length; at++) digest = Math.imul(digest ^ text.charCodeAt(at), FNV_PRIME);
  return digest;
}

/** Returns the record without its wrappers. A file's first line of zap is read field by field, but must get the same key as elsewhere. */
function recordOf({ text, fields, message }: OpenLine): string {
  if (typeof fields === 'string') return fields;
  return text.startsWith('{"level"') ? text : message;
}

/**
 * Makes the keys of one writer's lines. A line may really be logged again within its own time, and then gets another key. Once the log has
 * left that time, it can return there only in a copy, which therefore gets the same keys again.
 */
export class LineKeyMaker {
  /** How often each line has occurred since the second changed or the time turned around. */
  readonly #occurrences = new Map<LineKey, number>();
  #second = Number.NaN;
  #lastExact = Number.NaN;
  #direction = 0;

  /** Must be told the time of every line, also of those that get no key. */
  noteTime({ at, precision }: OpenLine): void {
    const [second, direction] = [Math.floor(at / SECOND), precision < SECOND ? Math.sign(at - this.#lastExact) || 0 : 0];
    if (this.#occurrences.size > 0 && (second !== this.#second || direction * this.#direction < 0)) this.#occurrences.clear();
    this.#second = second;
    this.#direction = direction || this.#direction;
    if (precision < SECOND) this.#lastExact = at;
  }

  /** `took` is the duration of a slow request, or 0. These are the commonest lines, and their time and duration tell them apart. */
  keyOf(line: OpenLine, at: Micros, took: Micros): LineKey {
    const keyFor = (digest: number): LineKey => at + (digest >>> 0) * SPREAD;
    if (took > 0) return keyFor(Math.imul(took, FNV_PRIME));
    const digest = digestOf(recordOf(line));
    const before = this.#occurrences.get(keyFor(digest)) ?? 0;
    this.#occurrences.set(keyFor(digest), before + 1);
    return keyFor(digest + Math.imul(before, GOLDEN_RATIO));
  }
}
