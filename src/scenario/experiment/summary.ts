/** The statistics of an experiment's trials. */
import type { Measure } from '../file/experiment-block.ts';
import type { ExperimentFile, Incident, Outcome, RunId, Trial } from './trial.ts';
import { TrialTable } from './trial-table.ts';

/** One run in the distribution of a measure. */
export interface Sample {
  readonly seed: number;
  /** Null if the run is unfinished. */
  readonly value: number | null;
  /** Why there is no value. */
  readonly outcome?: Exclude<Outcome, 'finished'>;
  /** For a percentile among the runs that were still waiting: a value that it exceeds, if one is known. */
  readonly moreThan?: number;
}

/** A measure in one variant, with the number of runs of each outcome. */
export interface Distribution extends Readonly<Record<Outcome, number>> {
  /** The variant's label. */
  readonly variant: string;
  /** All runs: the finished ones in ascending order, then those still waiting, failed and never begun. */
  readonly samples: readonly Sample[];
  readonly unfinished: number;
  /** Null unless all runs that began have finished. */
  readonly mean: number | null;
  /** Percentiles of the runs that began, if any did, by nearest rank, so each is a run. Undefined while there are no runs. */
  readonly median: Sample | undefined;
  readonly p99: Sample | undefined;
  readonly longest: Sample | undefined;
}

export interface MeasureSummary extends Measure {
  readonly variants: readonly Distribution[];
}

/** An incident, with the number of runs that have it and the first of them. */
export type IncidentSummary = Incident & { readonly runs: number; readonly first: RunId };

export interface ExperimentResult {
  /** The length of `trials`, which is built only when it is read. */
  readonly trialCount: number;
  readonly trials: readonly Trial[];
  readonly measures: readonly MeasureSummary[];
  /** The number of runs that violate a safety property. */
  readonly violations: number;
  readonly incidents: readonly IncidentSummary[];
}

/** The result does not depend on the order of `unordered`. Its trials are sorted by variant and seed. */
export function summarize(file: ExperimentFile, unordered: readonly Trial[]): ExperimentResult {
  const store = new TrialStore(file);
  store.add(unordered);
  return store.summary();
}

/** The first `length` trials of a variant. */
interface VariantTrials {
  readonly label: string;
  readonly table: TrialTable;
  readonly length: number;
}

/** Collects trials compactly. A summary builds objects for single runs only when they are read. */
export class TrialStore {
  length = 0;
  readonly #measures: readonly Measure[];
  readonly #variants: readonly Omit<VariantTrials, 'length'>[];

  constructor({ experiment: { measures, variants } }: ExperimentFile) {
    this.#measures = measures;
    this.#variants = variants.map(({ label }) => ({ label, table: new TrialTable(measures.length) }));
  }

  add(trials: readonly Trial[]): void {
    for (const trial of trials) this.#variants[trial.variant]?.table.add(trial);
    this.length += trials.length;
  }

  /** Later trials do not change the summary. */
  summary(): ExperimentResult {
    const variants = this.#variants.map((each) => ({ ...each, length: each.table.length }));
    const incidents = groupIncidents(variants);
    let trials: readonly Trial[] | undefined;
    return {
      trialCount: this.length,
      get trials() {
        trials ??= variants.flatMap(({ table, length }, variant) => table.rows(length).map((row) => table.trial(row, variant)));
        return trials;
      },
      measures: this.#measures.map((measure, column) => summaryOf(measure, column, variants)),
      violations: incidents.reduce((sum, { type, runs }) => sum + (type === 'violation' ? runs : 0), 0),
      incidents,
    };
  }
}

function summaryOf(measure: Measure, column: number, variants: readonly VariantTrials[]): MeasureSummary {
  let distributions: readonly Distribution[] | undefined;
  return {
    ...measure,
    get variants() {
      distributions ??= variants.map((each) => distributionOf(each, column));
      return distributions;
    },
  };
}

function distributionOf({ label, table, length }: VariantTrials, column: number): Distribution {
  const numberAt = (row: number): number => table.valueOrBound(row, column);
  const rows: Record<Outcome, number[]> = { finished: [], waiting: [], failed: [], neverBegun: [] };
  for (const row of table.rows(length)) rows[table.outcome(row, column)].push(row);
  const { finished, waiting, failed, neverBegun } = rows;
  finished.sort((a, b) => numberAt(a) - numberAt(b));
  const ranked = new Uint32Array(finished.concat(waiting, failed, neverBegun));
  const begun = length - neverBegun.length;
  const sampleAt = (row: number): Sample => {
    const [seed, outcome] = [table.seed(row), table.outcome(row, column)];
    return outcome === 'finished' ? { seed, value: numberAt(row) } : { seed, value: null, outcome };
  };
  // A percentile would be smallest if every waiting run finished at once.
  const lowest = new Float64Array(waiting.length === 0 ? [] : finished.concat(waiting).map(numberAt)).sort();
  const percentile = (percent: number): Sample | undefined => {
    const rank = Math.ceil((percent * (begun || length)) / 100) - 1;
    const [row, moreThan = 0] = [ranked[rank], lowest[rank]];
    const sample = row === undefined ? undefined : sampleAt(row);
    return sample?.outcome === 'waiting' && moreThan > 0 && !lowest.includes(Number.NaN) ? { ...sample, moreThan } : sample;
  };
  let samples: readonly Sample[] | undefined;
  return {
    variant: label,
    get samples() {
      samples ??= Array.from(ranked, sampleAt);
      return samples;
    },
    unfinished: length - finished.length,
    mean: begun === 0 || finished.length < begun ? null : finished.reduce((sum, row) => sum + numberAt(row), 0) / begun,
    median: percentile(50),
    p99: percentile(99),
    longest: percentile(100),
    finished: finished.length,
    waiting: waiting.length,
    failed: failed.length,
    neverBegun: neverBegun.length,
  };
}

function groupIncidents(variants: readonly VariantTrials[]): readonly IncidentSummary[] {
  const groups = new Map<string, IncidentSummary>();
  for (const [variant, { table, length }] of variants.entries()) {
    for (const row of table.rows(length)) {
      for (const incident of table.ending(row).incidents ?? []) {
        const key = JSON.stringify(incident);
        const group = groups.get(key) ?? { ...incident, runs: 0, first: { variant, seed: table.seed(row) } };
        groups.set(key, { ...group, runs: group.runs + 1 });
      }
    }
  }
  return [...groups.values()];
}
