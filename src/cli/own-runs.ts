/** The runs of `flotilla own` that helper threads make ahead of the check, in memory that all threads share. */
import { type CheckOptions, type CleanRun, type RunsAhead, runsOf, subjectOf } from '#features/own-raft/core/check/check.ts';
import { ALL_STAGES, STAGES, type Stage, stageRun } from '#features/own-raft/core/check/stages.ts';
import { RULE_IDS } from '#features/own-raft/core/referee/rules.ts';
import type { Program } from '#node';

/** The runs of each stage that helpers may make. The check makes any later ones itself. */
const MOST_SHARED = 100_000;
/** Milliseconds for which the check waits for a helper before it makes the run itself. */
const PATIENCE = 10_000;

/** A run's first number is its state. Its events and its departures, one bit for each rule, follow. */
const WIDTH = 2 + Math.ceil(RULE_IDS.length / 32);
const [FREE, CLAIMED, FAILED, CLEAN] = [0, 1, 2, 3];

export class SharedRuns implements RunsAhead {
  readonly #table: Int32Array;
  readonly #options: CheckOptions;
  readonly #perStage: number;

  static newTable(options: CheckOptions): Int32Array {
    return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT * WIDTH * ALL_STAGES.length * perStage(options)));
  }

  constructor(table: Int32Array, options: CheckOptions) {
    this.#table = table;
    this.#options = options;
    this.#perStage = perStage(options);
  }

  take(stage: Stage, number: number): CleanRun | undefined {
    if (number >= this.#perStage || this.#claim(stage, number)) return undefined;
    const slot = this.#slot(stage, number);
    Atomics.wait(this.#table, slot, CLAIMED, PATIENCE);
    if (Atomics.load(this.#table, slot) !== CLEAN) return undefined;
    const [events = 0, ...masks] = this.#table.subarray(slot + 1, slot + WIDTH);
    return { events, departures: RULE_IDS.filter((_, bit) => ((masks[bit >> 5] ?? 0) & (1 << (bit % 32))) !== 0) };
  }

  skip(stage: Stage): void {
    for (let number = 0; number < this.#perStage; number++) this.#claim(stage, number);
  }

  /** Makes every run that no other thread has begun, until the program breaks down. */
  help(program: Program): void {
    const { stages = STAGES, seed = 1 } = this.#options;
    const subject = subjectOf(program, this.#options);
    if (subject.trial.isBroken) return;
    for (const stage of stages) {
      for (let number = 0; number < Math.min(this.#perStage, runsOf(this.#options, stage)); number++) {
        if (!this.#claim(stage, number)) continue;
        const { trial } = stageRun(subject, stage, seed, number);
        const slot = this.#slot(stage, number);
        this.#table[slot + 1] = trial.head.number;
        for (const bit of trial.departures.map((rule) => RULE_IDS.indexOf(rule)))
          Atomics.or(this.#table, slot + 2 + (bit >> 5), 1 << (bit % 32));
        Atomics.store(this.#table, slot, trial.failure === undefined ? CLEAN : FAILED);
        Atomics.notify(this.#table, slot);
        if (trial.isBroken) return;
        // The stage ends at this run at the latest.
        if (trial.failure !== undefined) break;
      }
    }
  }

  #claim(stage: Stage, number: number): boolean {
    return Atomics.compareExchange(this.#table, this.#slot(stage, number), FREE, CLAIMED) === FREE;
  }

  #slot(stage: Stage, number: number): number {
    return WIDTH * ((stage - 1) * this.#perStage + number);
  }
}

function perStage(options: CheckOptions): number {
  return Math.min(MOST_SHARED, Math.max(...ALL_STAGES.map((stage) => runsOf(options, stage))));
}
