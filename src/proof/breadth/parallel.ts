/**
 * Coordinates the workers of a parallel breadth-first search (share.ts). It merges their reports in the order of a sequential search, so
 * that a state belongs to the worker that finds it first in that order, and the search ends exactly where a sequential one would.
 */
import { assert } from '#raft';
import type { Breadth, BreadthProgress, BreadthReport } from './breadth.ts';
import type { FingerprintSet } from './fingerprints.ts';
import { BreadthShare, MIN_STATES_TO_SHARE, type ShareReport, searchUntilShared } from './share.ts';
import { IntList } from './trail.ts';

/** A `BreadthShare` in another worker. It must carry out its calls in the order in which they are made. */
export interface RemoteShare {
  expand(depth: number, to: number): Promise<ShareReport>;
  assignPositions(positions: Int32Array): Promise<void>;
}

/** The number of states of one depth that are expanded between two merges. They take a few tenths of a second. */
const WINDOW = 50_000;

interface ParallelOptions {
  readonly minStatesToShare?: number;
  readonly window?: number;
  /** Is called every few milliseconds at first, and after each merge once the states are shared. */
  readonly onProgress?: (progress: BreadthProgress) => void;
}

/** Runs a search to its end. This thread takes share 0, and `others` hold the shares from 1 on. */
export async function parallelBreadthSearch(
  options: Breadth,
  others: readonly RemoteShare[],
  { minStatesToShare = MIN_STATES_TO_SHARE, window = WINDOW, onProgress = () => {} }: ParallelOptions = {},
): Promise<BreadthReport> {
  const search = searchUntilShared(options, others.length > 0 ? minStatesToShare : Number.POSITIVE_INFINITY, onProgress);
  if (search.isOver) return search.report;
  const merger = new ReportMerger(search.seen.copy(), options, search.progress);
  const own = new BreadthShare(options, 0, others.length + 1, search);
  const all = [own, ...others];
  for (let { depth } = search, { size } = search.level; size > 0; depth++, size = merger.size) {
    merger.size = 0;
    const expandOthers = (to: number) => Promise.all(others.map((other) => other.expand(depth, to)));
    let pending = expandOthers(window);
    for (let from = 0; from < size; from += window) {
      const reports = [own.expand(depth, from + window), ...(await pending)];
      // The other workers expand the next window while this one is merged.
      if (from + window < size) pending = expandOthers(from + 2 * window);
      const positions = merger.add(depth, reports, from, Math.min(from + window, size));
      if (merger.report !== undefined) return merger.report;
      for (const [i, each] of positions.entries()) void all[i]?.assignPositions(each);
      onProgress(merger.progress);
    }
  }
  return { ...merger.progress, exhausted: true, found: undefined };
}

class ReportMerger {
  /** The number of states found so far for the next depth. */
  size = 0;
  /** The result, which is set once the search has reached its limit of states or found a violation. */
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

  /**
   * Merges the reports on the states at positions `from` to `to` (exclusive) of a depth. Returns, for each share, the positions of its new
   * states in the next depth.
   */
  add(depth: number, reports: readonly ShareReport[], from: number, to: number): readonly Int32Array[] {
    const readers = reports.map((each) => new ReportReader(each));
    for (let position = from; position < to && this.report === undefined; position++) {
      const reader = readers.find((each) => each.next === position);
      assert(reader !== undefined, 'each state is looked at by one of them');
      this.#addState(depth, reader);
    }
    return readers.map(({ positions }) => positions.packed());
  }

  #addState(depth: number, reader: ReportReader): void {
    const { bounds, states } = this.#options;
    const [, choices, count] = [reader.read(), reader.read(), reader.read()];
    if (choices > 0) this.#maxDepth = depth + 1;
    const hasNextDepth = depth + 1 < (bounds.depth ?? Number.POSITIVE_INFINITY);
    for (let i = 0; i < count; i++) {
      const isNew = this.#seen.addHalves(reader.read(), reader.read());
      const tried = reader.read();
      reader.positions.push(isNew && hasNextDepth ? this.size++ : -1);
      if (this.#seen.size < states) continue;
      this.#choices += tried;
      this.report = { ...this.progress, exhausted: false, found: undefined };
      return;
    }
    this.#choices += choices;
    if (reader.found !== undefined && reader.next === undefined) this.report = { ...this.progress, exhausted: false, found: reader.found };
  }
}

/** Reads the report of one share from its beginning, and collects the positions that its new states are given. */
class ReportReader {
  readonly positions = new IntList();
  readonly found: ShareReport['found'];
  readonly #numbers: Int32Array;
  #at = 0;

  constructor({ numbers, found }: ShareReport) {
    this.#numbers = numbers;
    this.found = found;
  }

  /** The position of the next state in the report, or undefined at its end. */
  get next(): number | undefined {
    return this.#numbers[this.#at];
  }

  read(): number {
    return this.#numbers[this.#at++] as number;
  }
}
