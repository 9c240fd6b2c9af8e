/** Checks a program: runs the stages in order, and shrinks the first failure. It is a generator, so that callers can show progress. */
import type { Program, Verdict } from '#node';
import type { Scenario } from '#scenario';
import { type ClusterSetup, DEFAULT_SETUP } from '#sim';
import { type Attempt, attemptOf, causeOf, replay, shrink } from './shrink.ts';
import { DEFAULT_RUNS, STAGES, type Stage, type StageRun, stageRun } from './stages.ts';
import { EVENT_LIMIT, finding, type Subject, type Trial } from './trial.ts';

export const OWN_CLUSTER: ClusterSetup = { ...DEFAULT_SETUP, voters: 3, algorithm: 'own' };

export interface CheckOptions {
  /** Default: all. */
  readonly stages?: readonly Stage[] | undefined;
  /** The number of runs of each stage. Default: `DEFAULT_RUNS`. */
  readonly runs?: number | undefined;
  readonly seed?: number | undefined;
  /** The `retry` of an earlier failure. That run is tried first. */
  readonly retry?: Retry | undefined;
  /** False: only safety properties and progress are checked. */
  readonly hasReferee?: boolean | undefined;
  /** The cluster that each run varies. Default: `OWN_CLUSTER`. */
  readonly cluster?: ClusterSetup | undefined;
  /** False: the first failing run is reported as it is. */
  readonly shrinks?: boolean | undefined;
}

export interface Retry extends Attempt {
  readonly stage: Stage;
  readonly steps: number;
}

export interface StageResult {
  readonly stage: Stage;
  readonly passed: boolean;
  /** Runs made, a failing one included. */
  readonly runs: number;
  readonly events: number;
}

export interface CheckFailure {
  readonly verdict: Verdict;
  /** The recorded run, with the verdict and without the source. */
  readonly scenario: Scenario;
  readonly retry: Retry;
}

export interface CheckReport {
  readonly stages: readonly StageResult[];
  readonly failure: CheckFailure | undefined;
}

export interface CheckProgress {
  /** The stages that are over. */
  readonly stages: readonly StageResult[];
  readonly stage: Stage;
  readonly runs: number;
  readonly of: number;
  /** Once a run has failed: the length of the shortest failing run so far. */
  readonly steps?: number;
}

/** After these problems a program may be unable to answer again, or each attempt would take seconds. */
const FATAL = ['time', 'memory', 'exited', 'not-json', 'extra-line', 'output-size'];

export function* check(program: Program, options: CheckOptions = {}): Generator<CheckProgress, CheckReport> {
  const { stages: wanted = STAGES, seed = 1, retry, hasReferee = true, cluster = OWN_CLUSTER } = options;
  const subject: Subject = { program, cluster, hasReferee };
  if (retry !== undefined) {
    const trial = replay(subject, retry.stage, retry, retry.steps);
    if (trial.failure !== undefined)
      return { stages: [{ stage: retry.stage, passed: false, runs: 1, events: trial.end }], failure: failureOf(trial) };
  }
  const stages: StageResult[] = [];
  for (const stage of wanted) {
    const of = options.runs ?? DEFAULT_RUNS[stage];
    let events = 0;
    for (let runs = 1; runs <= of; runs++) {
      const progress = { stages: [...stages], stage, runs, of };
      yield progress;
      const run = stageRun(subject, stage, seed, runs - 1);
      events += run.trial.head.number;
      if (run.trial.failure === undefined && stages.length === 0 && runs === 1) checkDeterminism(subject, run.trial);
      if (run.trial.failure === undefined) continue;
      const shrinking = explain(subject, run, options.shrinks ?? true);
      let step = shrinking.next();
      for (; !step.done; step = shrinking.next()) yield { ...progress, steps: step.value };
      return { stages: [...stages, { stage, passed: false, runs, events }], failure: failureOf(step.value) };
    }
    stages.push({ stage, passed: true, runs: of, events });
  }
  return { stages, failure: undefined };
}

/** Runs a check to its end. */
export function finish(checking: Generator<CheckProgress, CheckReport>): CheckReport {
  let step = checking.next();
  while (!step.done) step = checking.next();
  return step.value;
}

function* explain(subject: Subject, run: StageRun, shrinks: boolean): Generator<number, Trial> {
  const { trial } = run;
  const problem = trial.head.handled?.at(-1)?.problem;
  if (trial.head.number >= EVENT_LIMIT || FATAL.includes(problem?.kind ?? '')) return trial;
  const cause = causeOf(trial);
  checkDeterminism(subject, trial);
  return shrinks && causeOf(trial) === cause ? yield* shrink(subject, run) : trial;
}

/** Repeats a run, and replaces its failure if the program answers differently. Printed text may differ, for example in its timestamps. */
function checkDeterminism(subject: Subject, trial: Trial): void {
  const { frames } = replay(subject, trial.stage, attemptOf(trial), trial.head.number);
  const differing = trial.frames.find(({ hash }, number) => hash !== frames[number]?.hash);
  if (differing === undefined || differing.event.type === 'origin') return;
  trial.failure = undefined;
  trial.fail(finding('not-deterministic', differing.number, differing.event.node), differing.number);
}

function failureOf(trial: Trial): CheckFailure {
  const scenario = trial.recorded();
  const retry = { ...attemptOf(trial), stage: trial.stage as Stage, steps: trial.end };
  return { verdict: scenario.cluster.code?.verdict as Verdict, scenario, retry };
}
