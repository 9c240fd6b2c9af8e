/** `flotilla/scenario`: reads and runs scenario files; see docs/library.md. */
import {
  type ExperimentResult,
  encodeLink,
  type FileProblem,
  type FileRun,
  type RunTrouble,
  runScenario as replay,
  runScenarioFile as runFile,
  runTrials,
  type Scenario,
  type ScenarioFile,
  TrialStore,
  trialCount,
  withRuns,
} from '#scenario';
import type { Frame } from '#sim';
import { fileProblemText, fileTroubleText } from '#view/export';
import { EN } from '#view/text';
import { runOptionsFor } from './run-options.ts';

export type { Expectation, ExperimentResult, FileProblem, FileRun, ReadScenarioFile, RunTrouble, Scenario, ScenarioFile } from '#scenario';
export { readScenarioFile } from '#scenario';

/** Runs a file to its last step. A failed expectation is reported in `expectations`, and a step that cannot be taken in `trouble`. */
export function runScenarioFile(file: ScenarioFile): FileRun {
  return runFile(file, runOptionsFor(file.cluster));
}

/** Runs every variant of a file with a `measure` step, on this thread. Throws a RangeError for another file, or for invalid `runs`. */
export function runExperiment(file: ScenarioFile, { runs }: { readonly runs?: number } = {}): ExperimentResult {
  const sized = withRuns(file, runs);
  const options = sized.experiment.variants.map(({ cluster }) => runOptionsFor(cluster));
  const store = new TrialStore(sized);
  for (let index = 0; index < trialCount(sized); index++) store.add(runTrials(sized, options, index, index + 1));
  return store.summary();
}

/** Replays a scenario up to frame `upTo` (default: its last command). It ends earlier if no event is pending. */
export function runScenario(scenario: Scenario, upTo?: number): { readonly frames: readonly Frame[]; readonly last: Frame } {
  const { frames, last } = replay(scenario, upTo, runOptionsFor(scenario.cluster));
  return { frames, last };
}

/** Returns the URL fragment, including `#`, that opens the scenario in the page at frame `step`. */
export function scenarioLink(scenario: Scenario, step?: number): Promise<string> {
  return encodeLink({ scenario, step }, () => undefined);
}

/** Describes in English a problem from `readScenarioFile`, or the `trouble` of a run. */
export function describeProblem(problem: FileProblem | RunTrouble): string {
  return `line ${problem.line}: ${'column' in problem ? fileProblemText(EN, problem) : fileTroubleText(EN, problem)}`;
}
