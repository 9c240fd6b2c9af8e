/**
 * A breadth-first search by several that hold no memory in common, with the result of one (together.ts has their order). All begin alike, until there are enough states to
 * share. From then on a state stays with who found it first, so nobody needs the names that another has given to machines and messages: only fingerprints are told.
 */
import type { Breadth, BreadthProgress } from './breadth.ts';
import { Level } from './level.ts';
import type { BreadthFound } from './replay.ts';
import { BreadthSearch, confirmViolation } from './search.ts';
import { IntList } from './trail.ts';

/** States of one depth from which on they are shared. */
export const MIN_STATES_TO_SHARE = 20_000;
/** Into so many blocks, dealt out in turn: neighbours lead to the same states, which nobody needs to find twice. */
const BLOCKS = 200;

/** As far as all go alike. */
export function searchUntilShared(
  options: Breadth,
  enough = MIN_STATES_TO_SHARE,
  tell?: (progress: BreadthProgress) => void,
): BreadthSearch {
  const search = new BreadthSearch(options);
  search.advanceUntil(enough, tell);
  return search;
}

export interface ShareReport {
  /**
   * Of each state looked at: its place among all of its depth, how many choices it has and how many states they lead to that are new here; and of each of these the two halves
   * of its fingerprint, and how many choices had been tried.
   */
  readonly numbers: Int32Array;
  /** Comes of the last choice of the last of them. */
  readonly found: BreadthFound | undefined;
}

export class BreadthShare {
  readonly #search: BreadthSearch;
  readonly #maxDepth: number;
  #depth: number;
  #level: Level;
  /** By the states of `#level`, and of the next: their places among all of their depth; -1: another's. */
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
    for (let place = 0; place < size; place++) this.#positions.push(Math.floor((BLOCKS * place) / size) % of === index ? place : -1);
  }

  /** Looks at its states of that depth whose place is below `to`. */
  expand(depth: number, to: number): ShareReport {
    if (depth > this.#depth) this.#goDeeper();
    const told = new IntList();
    while (this.#found === undefined && this.#level.taken < this.#level.size) {
      const place = this.#positions.at(this.#level.taken);
      if (place >= to) break;
      if (place < 0) this.#level.take();
      else this.#expandNext(place, told);
    }
    return { numbers: told.packed(), found: this.#found };
  }

  /** The places of what it told of, in that order; -1: another has found it before. */
  assignPositions(places: Int32Array): void {
    for (const place of places) this.#nextPositions.push(place);
  }

  #goDeeper(): void {
    this.#depth += 1;
    [this.#level, this.#next] = [this.#next, new Level(this.#search.steps)];
    [this.#positions, this.#nextPositions] = [this.#nextPositions, new IntList()];
  }

  #expandNext(place: number, told: IntList): void {
    const { steps, seen, trail } = this.#search;
    const state = this.#level.take();
    const choices = steps.choices;
    const head = told.length;
    for (const number of [place, 0, 0]) told.push(number);
    let count = 0;
    for (const { choice, to } of steps.from(state, this.#depth)) {
      if (to === undefined) {
        this.#found = confirmViolation(steps, trail, state, choice);
        break;
      }
      if (!seen.add(steps.fingerprints)) continue;
      count += 1;
      for (const number of [seen.low, seen.high, steps.choices - choices]) told.push(number);
      if (this.#depth + 1 < this.#maxDepth) this.#next.put({ ...to, number: trail.add(state.number, choice.number) });
    }
    told.set(head + 1, steps.choices - choices);
    told.set(head + 2, count);
  }
}
