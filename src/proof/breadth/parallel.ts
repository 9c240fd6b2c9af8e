/** Orders the shares of a breadth-first search: each state stays with who found it first in the order of a search by one, and what would have ended that one ends them all. */
import { assert } from '#raft';
import type { Breadth, BreadthProgress, BreadthReport } from './breadth.ts';
import type { FingerprintSet } from './fingerprints.ts';
import { BreadthShare, MIN_STATES_TO_SHARE, type ShareReport, searchUntilShared } from './share.ts';
import { IntList } from './trail.ts';

/** A `BreadthShare`, wherever it is. It does what it is asked in that order. */
export interface RemoteShare {
  expand(depth: number, to: number): Promise<ShareReport>;
  assignPositions(places: Int32Array): Promise<void>;
}

/** States of one depth that are looked at before their finds are ordered: some tenths of a second. */
const WINDOW = 50_000;

interface ParallelOptions {
  readonly minStatesToShare?: number;
  readonly window?: number;
  /** How far it is: every few milliseconds, and once it is shared with each order. */
  readonly onProgress?: (progress: BreadthProgress) => void;
}

/** `others`: have the shares from number 1 on. */
export async function parallelBreadthSearch(
  options: Breadth,
  others: readonly RemoteShare[],
  { minStatesToShare: enough = MIN_STATES_TO_SHARE, window = WINDOW, onProgress: tell = () => {} }: ParallelOptions = {},
): Promise<BreadthReport> {
  const search = searchUntilShared(options, others.length > 0 ? enough : Number.POSITIVE_INFINITY, tell);
  if (search.isOver) return search.report;
  const order = new ReportMerger(search.seen.copy(), options, search.progress);
  const own = new BreadthShare(options, 0, others.length + 1, search);
  const all = [own, ...others];
  for (let { depth } = search, { size } = search.level; size > 0; depth++, size = order.size) {
    order.size = 0;
    const look = (to: number) => Promise.all(others.map((other) => other.expand(depth, to)));
    let asked = look(window);
    for (let from = 0; from < size; from += window) {
      const told = [own.expand(depth, from + window), ...(await asked)];
      // They go on while this is ordered.
      if (from + window < size) asked = look(from + 2 * window);
      const places = order.add(depth, told, from, Math.min(from + window, size));
      if (order.report !== undefined) return order.report;
      for (const [i, each] of places.entries()) void all[i]?.assignPositions(each);
      tell(order.progress);
    }
  }
  return { ...order.progress, exhausted: true, found: undefined };
}

class ReportMerger {
  /** States that are to be looked at in the next depth. */
  size = 0;
  /** Once it is over. */
  report: BreadthReport | undefined;
  readonly #seen: FingerprintSet;
  readonly #options: Breadth;
  #choices: number;
  #maxDepth: number;

  constructor(seen: FingerprintSet, options: Breadth, { choices, depth }: BreadthProgress) {
    this.#seen = seen;
    this.#options = options;
    this.#choices = choices;
    this.#maxDepth = depth;
  }

  get progress(): BreadthProgress {
    return { states: this.#seen.size, choices: this.#choices, depth: this.#maxDepth };
  }

  /** All that is told of the states at the places `from` to `to` of a depth. Gives what each sharer is to know of its own. */
  add(depth: number, told: readonly ShareReport[], from: number, to: number): readonly Int32Array[] {
    const readers = told.map((each) => new ReportReader(each));
    for (let place = from; place < to && this.report === undefined; place++) {
      const reader = readers.find((each) => each.next === place);
      assert(reader !== undefined, 'each state is looked at by one of them');
      this.#addState(depth, reader);
    }
    return readers.map(({ positions: places }) => places.packed());
  }

  #addState(depth: number, reader: ReportReader): void {
    const { bounds, states } = this.#options;
    const [, choices, count] = [reader.read(), reader.read(), reader.read()];
    if (choices > 0) this.#maxDepth = depth + 1;
    const goesOn = depth + 1 < (bounds.depth ?? Number.POSITIVE_INFINITY);
    for (let i = 0; i < count; i++) {
      const isNew = this.#seen.addHalves(reader.read(), reader.read());
      const tried = reader.read();
      reader.positions.push(isNew && goesOn ? this.size++ : -1);
      if (this.#seen.size < states) continue;
      this.#choices += tried;
      this.report = { ...this.progress, exhausted: false, found: undefined };
      return;
    }
    this.#choices += choices;
    if (reader.found !== undefined && reader.next === undefined) this.report = { ...this.progress, exhausted: false, found: reader.found };
  }
}

/** What one sharer has told, from its first state on. */
class ReportReader {
  readonly positions = new IntList();
  readonly found: ShareReport['found'];
  readonly #numbers: Int32Array;
  #at = 0;

  constructor({ numbers, found }: ShareReport) {
    this.#numbers = numbers;
    this.found = found;
  }

  /** The place of the next state; undefined: there is none. */
  get next(): number | undefined {
    return this.#numbers[this.#at];
  }

  read(): number {
    return this.#numbers[this.#at++] as number;
  }
}
