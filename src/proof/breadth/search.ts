/** The sequential breadth-first search. It can be advanced a few states at a time. */
import { assert } from '#raft';
import type { Breadth, BreadthProgress, BreadthReport } from './breadth.ts';
import { FingerprintSet } from './fingerprints.ts';
import { Level } from './level.ts';
import type { Choice } from './machines.ts';
import { type BreadthFound, replayChoices } from './replay.ts';
import type { BreadthState } from './state.ts';
import { Steps } from './steps.ts';
import { Trail } from './trail.ts';

/** The number of states that are expanded between two reports of progress. */
const STRIDE = 64;

export class BreadthSearch {
  found: BreadthFound | undefined;
  isExhausted = false;
  readonly steps: Steps;
  readonly seen = new FingerprintSet();
  readonly trail = new Trail();
  /** The states that are being expanded. Unless the search is over, at least one of them is left. */
  level: Level;
  /** The number of choices that lead to the states in `level`. */
  depth = 0;
  /** The new states that those in `level` lead to. */
  #next: Level;
  #maxDepth = 0;
  readonly #options: Breadth;

  constructor(options: Breadth) {
    this.#options = options;
    this.steps = new Steps(options);
    this.level = new Level(this.steps);
    this.#next = new Level(this.steps);
    const { first, fingerprints } = this.steps;
    this.seen.add(fingerprints);
    options.watch?.(first);
    this.level.put(first);
  }

  get progress(): BreadthProgress {
    return { states: this.seen.size, choices: this.steps.choices, depth: this.#maxDepth };
  }

  get report(): BreadthReport {
    return { ...this.progress, exhausted: this.isExhausted, found: this.found };
  }

  get isOver(): boolean {
    return this.isExhausted || this.found !== undefined || this.seen.size >= this.#options.states;
  }

  /** Expands at most `most` more states. */
  advance(most: number): void {
    for (let done = 0; done < most && !this.isOver; done++) {
      this.#expand(this.level.take());
      if (!this.isOver && this.level.taken === this.level.size) this.#goDeeper();
    }
  }

  /** Advances to the beginning of the first depth that has at least `states` states, or else to the end of the search. */
  advanceUntil(states = Number.POSITIVE_INFINITY, onProgress: (progress: BreadthProgress) => void = () => {}): void {
    for (let done = 1; !this.isOver && (this.level.taken > 0 || this.level.size < states); done++) {
      this.advance(1);
      if (done % STRIDE === 0) onProgress(this.progress);
    }
  }

  #goDeeper(): void {
    this.level = this.#next;
    this.#next = new Level(this.steps);
    this.depth += 1;
    this.isExhausted = this.level.size === 0;
  }

  #expand(state: BreadthState): void {
    const { bounds, watch } = this.#options;
    for (const { choice, to } of this.steps.from(state, this.depth)) {
      this.#maxDepth = this.depth + 1;
      if (to === undefined) {
        this.found = confirmViolation(this.steps, this.trail, state, choice);
        return;
      }
      if (!this.seen.add(this.steps.fingerprints)) continue;
      const found = { ...to, number: this.trail.add(state.number, choice.number) };
      watch?.(found);
      if (this.#maxDepth < (bounds.depth ?? Number.POSITIVE_INFINITY)) this.#next.put(found);
      if (this.isOver) return;
    }
  }
}

/** Reproduces a violation, which was found on separate nodes, in a run of the whole cluster. Throws if that run does not show it. */
export function confirmViolation({ cluster, machines }: Steps, trail: Trail, { number }: BreadthState, choice: Choice): BreadthFound {
  const before = trail.to(number).map((each) => machines.choices[each] as Choice);
  const found = replayChoices(cluster, [...before, choice]);
  assert(found !== undefined, 'what is broken by machines apart is broken in a run');
  return found;
}
