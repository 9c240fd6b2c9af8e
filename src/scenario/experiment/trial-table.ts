/** The trials of one variant as rows of a typed array: 8 bytes for each measure, and 16 more for each run. */
import type { Outcome, Trial } from './trial.ts';

/** The part of a trial that many runs share. */
type Ending = Pick<Trial, 'outcomes' | 'incidents'>;

/** The columns of a row. A measure's cell holds its value if the run reached it, and otherwise its bound or NaN. */
const [SEED, ENDING, FIRST_MEASURE] = [0, 1, 2];

export class TrialTable {
  /** Rows are only appended, so an earlier length stands for an earlier state. */
  length = 0;
  readonly #width: number;
  #cells = new Float64Array(0);
  readonly #endings: Ending[] = [];
  /** By the JSON of an ending. */
  readonly #endingIndexes = new Map<string, number>();

  constructor(measures: number) {
    this.#width = FIRST_MEASURE + measures;
  }

  add({ seed, values, bounds, outcomes, incidents }: Trial): void {
    const start = this.length++ * this.#width;
    if (start === this.#cells.length) {
      const grown = new Float64Array(Math.ceil(1.25 * this.length) * this.#width);
      grown.set(this.#cells);
      this.#cells = grown;
    }
    const ending = { ...(outcomes && { outcomes }), ...(incidents && { incidents }) };
    const key = JSON.stringify(ending);
    const index = this.#endingIndexes.get(key) ?? this.#endings.push(ending) - 1;
    this.#endingIndexes.set(key, index);
    this.#cells.set([seed, index, ...values.map((value, measure) => value ?? bounds?.[measure] ?? Number.NaN)], start);
  }

  /** Returns the first `length` rows, sorted by seed. */
  rows(length: number): number[] {
    return Array.from({ length }, (_, row) => row).sort((a, b) => this.seed(a) - this.seed(b));
  }

  seed(row: number): number {
    return this.#cell(row, SEED);
  }

  ending(row: number): Ending {
    return this.#endings[this.#cell(row, ENDING)] ?? {};
  }

  outcome(row: number, measure: number): Outcome {
    return this.ending(row).outcomes?.[measure] ?? 'finished';
  }

  valueOrBound(row: number, measure: number): number {
    return this.#cell(row, FIRST_MEASURE + measure);
  }

  trial(row: number, variant: number): Trial {
    const ending = this.ending(row);
    const numbers = (isFinished: boolean): (number | null)[] =>
      Array.from({ length: this.#width - FIRST_MEASURE }, (_, measure) => {
        const number = this.valueOrBound(row, measure);
        return (this.outcome(row, measure) === 'finished') === isFinished && !Number.isNaN(number) ? number : null;
      });
    const hasEndedEarly = ending.incidents?.some(({ type }) => type === 'trouble');
    return { variant, seed: this.seed(row), values: numbers(true), ...(hasEndedEarly && { bounds: numbers(false) }), ...ending };
  }

  #cell(row: number, column: number): number {
    return this.#cells[row * this.#width + column] as number;
  }
}
