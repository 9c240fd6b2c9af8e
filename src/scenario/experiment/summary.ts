/** The statistics of an experiment's trials. */
import type { Measure } from '../file/experiment-block.ts';
import type { ExperimentFile, Incident, RunId, Trial } from './trial.ts';

/** One run in the distribution of a measure. */
export interface Sample {
  readonly seed: number;
  /** Null if the run is unfinished. */
  readonly value: number | null;
  /** For a percentile among the unfinished runs: a value that it exceeds, if one is known. */
  readonly moreThan?: number;
}

export interface Distribution {
  /** The variant's label. */
  readonly variant: string;
  /** All runs in ascending order, with the unfinished ones last. */
  readonly samples: readonly Sample[];
  readonly unfinished: number;
  /** Null unless all runs have finished. */
  readonly mean: number | null;
  /** Percentiles by nearest rank, so each is a run. Undefined while there are no runs. */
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
  readonly trials: readonly Trial[];
  readonly measures: readonly MeasureSummary[];
  /** The number of runs that violate a safety property. */
  readonly violations: number;
  readonly incidents: readonly IncidentSummary[];
}

/** The result does not depend on the order of `unordered`. Its trials are sorted by variant and seed. */
export function summarize({ experiment }: ExperimentFile, unordered: readonly Trial[]): ExperimentResult {
  const trials = unordered.toSorted((a, b) => a.variant - b.variant || a.seed - b.seed);
  const groups = experiment.variants.map(({ label }, index) => ({ label, own: trials.filter(({ variant }) => variant === index) }));
  const measures = experiment.measures.map((measure, column) => ({
    ...measure,
    variants: groups.map(({ label, own }) => distributionOf(label, own, column)),
  }));
  const incidents = groupIncidents(trials);
  const violations = incidents.reduce((sum, { type, runs }) => sum + (type === 'violation' ? runs : 0), 0);
  return { trials, measures, violations, incidents };
}

function distributionOf(variant: string, trials: readonly Trial[], column: number): Distribution {
  const finished: { seed: number; value: number }[] = [];
  const open: Sample[] = [];
  let bound = Number.POSITIVE_INFINITY;
  for (const { seed, values, bounds } of trials) {
    const value = values[column] ?? null;
    if (value !== null) finished.push({ seed, value });
    else {
      open.push({ seed, value });
      bound = Math.min(bound, bounds?.[column] ?? 0);
    }
  }
  finished.sort((a, b) => a.value - b.value);
  const samples = [...finished, ...open];
  const moreThan = Math.max(bound || Number.NEGATIVE_INFINITY, finished.at(-1)?.value ?? Number.NEGATIVE_INFINITY);
  const percentile = (percent: number): Sample | undefined => {
    const sample = samples[Math.ceil((percent * samples.length) / 100) - 1];
    return sample?.value === null && Number.isFinite(moreThan) ? { ...sample, moreThan } : sample;
  };
  const mean = open.length > 0 || samples.length === 0 ? null : finished.reduce((sum, { value }) => sum + value, 0) / finished.length;
  return { variant, samples, unfinished: open.length, mean, median: percentile(50), p99: percentile(99), longest: percentile(100) };
}

function groupIncidents(trials: readonly Trial[]): readonly IncidentSummary[] {
  const groups = new Map<string, IncidentSummary>();
  for (const { variant, seed, incidents = [] } of trials) {
    for (const incident of incidents) {
      const key = JSON.stringify(incident);
      const group = groups.get(key) ?? { ...incident, runs: 0, first: { variant, seed } };
      groups.set(key, { ...group, runs: group.runs + 1 });
    }
  }
  return [...groups.values()];
}
