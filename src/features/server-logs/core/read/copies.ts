/**
 * Drops the copies that a file has when overlapping exports were joined. A copy is a stretch of entries that repeats an earlier stretch
 * entry for entry, and has at least two different times. Lines that were really logged again are kept: they either have a new time, or
 * all share one time.
 */
import type { Micros } from '../time.ts';
import { Digests } from './digests.ts';
import type { Entry } from './entries.ts';

/** The first and the last line of a copy. */
export interface Copy {
  readonly from: number;
  readonly to: number;
}

interface CopyHandler {
  /** Returns the entry's time, or NaN if it has none. It is only asked about entries that the file has had before. */
  timeOf(entry: Entry): Micros;
  /** Receives the other entries, in the file's order. */
  keep(entry: Entry): void;
  /** Is told that the entries from this line on are a copy. */
  skip(line: number): void;
}

/** An entry that the file has had before, and that may turn out to begin a copy. */
interface HeldEntry {
  readonly entry: Entry;
  readonly at: Micros;
}

/** A copy is recognized from at most this many entries before its second time. */
const MAX_HELD = 2_000;

export class CopyFilter {
  readonly copies: Copy[] = [];
  readonly #handler: CopyHandler;
  readonly #digests = new Digests();
  /** The latest entries, in their order. */
  readonly #held: HeldEntry[] = [];
  /** Within a copy: the position of the earlier entry that the latest one repeats. */
  #original: number | undefined;

  constructor(handler: CopyHandler) {
    this.#handler = handler;
  }

  add(entry: Entry): void {
    const position = this.#digests.length;
    const first = this.#digests.add(entry.form === 'pairs' ? entry.pairs.join() : entry.text);
    if (this.#original !== undefined && this.#digests.areEqual(this.#original + 1, position)) {
      this.#original += 1;
      this.copies.push({ from: this.copies.pop()?.from ?? entry.line, to: entry.line });
      return;
    }
    this.#original = undefined;
    if (first === position) {
      this.release();
      this.#handler.keep(entry);
    } else this.#hold(entry, position, first);
  }

  /** Passes on the oldest held entries, which are no copy. The end of the file releases all of them. */
  release(count: number = this.#held.length): void {
    if (count > 0) for (const { entry } of this.#held.splice(0, count)) this.#handler.keep(entry);
  }

  /** Holds an entry back, unless it shows that it ends a stretch of held entries that is a copy. `first` is its first occurrence. */
  #hold(entry: Entry, position: number, first: number): void {
    const at = this.#handler.timeOf(entry);
    const length = Number.isNaN(at) ? 0 : this.#repeatedBefore(position, first);
    // A comparison with NaN is false, so an entry without a time differs from no other.
    if (!this.#held.slice(this.#held.length - length).some((held) => Math.abs(held.at - at) > 0)) {
      if (this.#held.push({ entry, at }) > MAX_HELD) this.release(MAX_HELD / 2);
      return;
    }
    this.release(this.#held.length - length);
    const from = this.#held.splice(0)[0]?.entry.line ?? entry.line;
    this.#handler.skip(from);
    this.copies.push({ from, to: entry.line });
    this.#original = first;
  }

  /** Returns how many held entries before `position` equal the entries before `first`. */
  #repeatedBefore(position: number, first: number): number {
    let length = 0;
    while (length < this.#held.length && this.#digests.areEqual(first - length - 1, position - length - 1)) length += 1;
    return length;
  }
}
