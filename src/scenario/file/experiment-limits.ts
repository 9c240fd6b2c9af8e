/** The limits of an experiment. `runs` is per variant, and `label` counts UTF-16 units. */
export const EXPERIMENT_LIMITS = { runs: 100_000, variants: 24, measures: 16, label: 60 } as const;

/** The number of runs in a file without the key `runs`. */
export const DEFAULT_RUNS = 100;
