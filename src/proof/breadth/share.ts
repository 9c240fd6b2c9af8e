/**
 * One worker's share of a parallel breadth-first search, whose result equals that of a sequential one. The workers have no common memory,
 * and parallel.ts coordinates them.
 *
 * All workers run the same search until a depth has enough states to divide. From then on, a state stays with the worker that found it
 * first. The workers thus exchange only fingerprints, and each can number its node states and messages in its own way.
 */
import type { Breadth, BreadthProgress } from './breadth.ts';
import { Level } from './level.ts';
import type { BreadthFound } from './replay.ts';
import { BreadthSearch, confirmViolation } from './search.ts';
import { IntList } from './trail.ts';

/** The number of states that a depth must have before they are divided among the workers. */
export const MIN_STATES_TO_SHARE = 20_000;
/** The number of blocks into which that depth is cut. Neighbouring states often have the same successors, so a block goes to one worker. */
const BLOCKS = 200;

/** Runs the part of the search that is the same in all workers. */
export function searchUntilShared(
  options: Breadth,
  minStates = MIN_STATES_TO_SHARE,
  onProgress?: (progress: BreadthProgress) => void,
): BreadthSearch {
  const search = new BreadthSearch(options);
  search.advanceUntil(minStates, onProgress);
  return search;
}

export interface ShareReport {
  /**
   * Three numbers for each expanded state: its position in its depth, its number of choices, and the number of its successors that are new
   * to this share. Three more follow for each such successor: the two halves of its fingerprint, and the number of the state's choices that
   * had been tried when it was found.
   */
  readonly numbers: Int32Array;
  /** The violation that the last choice of the last state has caused, if there is one. */
  readonly found: BreadthFound | undefined;
}

export class BreadthShare {
  readonly #search: BreadthSearch;
  readonly #maxDepth: number;
  #depth: number;
  #level: Level;
  /** The position of each state of `#level` among all states of its depth, or -1 if the state belongs to another share. */
  #positions: IntList;
  #next: Level;
  #nextPositions = new IntList();
  #found: BreadthFound | undefined;

  constructor(options: Breadth, index: number, of: number, search = searchUntilShared(options)) {
    this.#search = search;
    this.#maxDepth = options.bounds.depth ?? Number.POSITIVE_INFINITY;
    this.#depth = this.#search.depth;
    this.#level = this.#search.level;
    this.#next = new Level(this.#search.steps);
    this.#positions = new IntList();
    const { size } = this.#level;
    for (let position = 0; position < size; position++)
      this.#positions.push(Math.floor((BLOCKS * position) / size) % of === index ? position : -1);
  }

  /** Expands this share's remaining states of the given depth whose position is below `to`. */
  expand(depth: number, to: number): ShareReport {
    if (depth > this.#depth) this.#goDeeper();
    const report = new IntList();
    while (this.#found === undefined && this.#level.taken < this.#level.size) {
      const position = this.#positions.at(this.#level.taken);
      if (position >= to) break;
      if (position < 0) this.#level.take();
      else this.#expandNext(position, report);
    }
    return { numbers: report.packed(), found: this.#found };
  }

  /** Takes the positions of the reported successors, in the order of the reports. -1 means that another share found the state first. */
  assignPositions(positions: Int32Array): void {
    for (const position of positions) this.#nextPositions.push(position);
  }

  #goDeeper(): void {
    this.#depth += 1;
    [this.#level, this.#next] = [this.#next, new Level(this.#search.steps)];
    [this.#positions, this.#nextPositions] = [this.#nextPositions, new IntList()];
  }

  #expandNext(position: number, report: IntList): void {
    const { steps, seen, trail } = this.#search;
    const state = this.#level.take();
    const choices = steps.choices;
    const head = report.length;
    for (const number of [position, 0, 0]) report.push(number);
    let count = 0;
    for (const { choice, to } of steps.from(state, this.#depth)) {
      if (to === undefined) {
        this.#found = confirmViolation(steps, trail, state, choice);
        break;
      }
      if (!seen.add(steps.fingerprints)) continue;
      count += 1;
      for (const number of [seen.low, seen.high, steps.choices - choices]) report.push(number);
      if (this.#depth + 1 < this.#maxDepth) this.#next.put({ ...to, number: trail.add(state.number, choice.number) });
    }
    report.set(head + 1, steps.choices - choices);
    report.set(head + 2, count);
  }
}
