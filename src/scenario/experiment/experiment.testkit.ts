import { WITH_PROGRAMS } from '../programs.testkit.ts';
import { summarize } from './summary.ts';
import { readExperiment, runTrials, trialCount, withRuns } from './trial.ts';

/** Reads and runs an experiment. Throws if its text has a problem. */
export function experimentOf(source: string, runs?: number) {
  const read = readExperiment(source);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const file = withRuns(read.file, runs);
  const options = file.experiment.variants.map(() => WITH_PROGRAMS);
  return { file, options, result: summarize(file, runTrials(file, options, 0, trialCount(file))) };
}
