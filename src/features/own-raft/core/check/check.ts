/** Checks a program: runs the stages in order, and shrinks what it finds. It is a generator, so that callers can show progress. */
import type { HandlerCall, Program, Verdict } from '#node';
import type { Scenario } from '#scenario';
import { type ClusterSetup, DEFAULT_SETUP } from '#sim';
import { RULE_IDS, type RuleId } from '../referee/rules.ts';
import { type Probe, probe } from './probe.ts';
import { type Attempt, attemptOf, causeOf, replay, shrink } from './shrink.ts';
import { DEFAULT_RUNS, STAGES, type Stage, type StageRun, stageRun } from './stages.ts';
import { type Finding, finding, isUnsafe, type Subject, type Trial } from './trial.ts';

export const OWN_CLUSTER: ClusterSetup = { ...DEFAULT_SETUP, voters: 3, algorithm: 'own' };

export interface CheckOptions {
  /** Default: the five stages without snapshots. */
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
  /** A departure from Figure 2 fails its stage and the check goes on (default), is only a warning, or ends the check. */
  readonly departures?: 'fail' | 'warn' | 'stop' | undefined;
  /** True: the later stages run even after one that is not safe and live. */
  readonly allStages?: boolean | undefined;
}

export interface Retry extends Attempt {
  readonly stage: Stage;
  readonly steps: number;
}

export interface StageResult {
  readonly stage: Stage;
  readonly passed: boolean;
  /** The runs up to and including the first that failed the stage, and their events. */
  readonly runs: number;
  readonly events: number;
  /** True if the stage found nothing but departures. */
  readonly isSafeAndLive: boolean;
  readonly departures: readonly RuleId[];
}

export interface CheckFailure {
  /** The departures from other rules in this run. */
  readonly alsoDeparted?: readonly Verdict[];
  readonly verdict: Verdict;
  /** The recorded run, with the verdict and without the source. */
  readonly scenario: Scenario;
  readonly retry: Retry;
}

export interface CheckReport {
  readonly stages: readonly StageResult[];
  /** The first finding that fails the check. Without the referee, a violation takes the place of an earlier stall. */
  readonly failure: CheckFailure | undefined;
  /** The findings that are not departures, in order. */
  readonly faults: readonly CheckFailure[];
  /** The first departure from each rule. */
  readonly departures: readonly CheckFailure[];
  /** The rules that the referee cannot apply to this program. */
  readonly unchecked: readonly RuleId[];
  /** Without the referee: the runs that went on to seek a violation after a stall or an exception. */
  readonly safetyRuns: number;
  /** The requests per second of three idle nodes, if the check began with stage 1 or 2 and got that far. */
  readonly idleRate: number | undefined;
}

export interface CheckProgress {
  /** The stages that are over. */
  readonly stages: readonly StageResult[];
  readonly stage: Stage;
  readonly runs: number;
  readonly of: number;
  /** Once a run has failed: the length of the shortest failing run so far. */
  readonly steps?: number;
  /** While a run that breaks a rule is shortened: the call at fault, as it was first found. */
  readonly found?: { readonly verdict: Verdict; readonly call: HandlerCall; readonly nodes: number };
}

/** A run without a failure. */
export interface CleanRun {
  readonly events: number;
  readonly departures: readonly RuleId[];
}

/** The runs that other threads make ahead of a check. A check repeats every run in which they find something, so its report is the same without them. */
export interface RunsAhead {
  /** Returns undefined if the check must make the run itself. */
  take(stage: Stage, number: number): CleanRun | undefined;
  /** The check needs no further runs of this stage. */
  skip(stage: Stage): void;
}

export function runsOf({ runs }: CheckOptions, stage: Stage): number {
  return runs ?? DEFAULT_RUNS[stage];
}

/** Probes the program, and returns it as the subject of every run. */
export function subjectOf(program: Program, options: CheckOptions): Subject & Pick<Probe, 'trial' | 'unchecked'> {
  const { stages = STAGES, seed = 1, hasReferee = true, cluster = OWN_CLUSTER, departures } = options;
  return { ...probe(program, cluster, stages[0] ?? 1, seed), program, hasReferee, stopsAt: departures === 'stop' ? RULE_IDS : [] };
}

export function check(program: Program, options: CheckOptions = {}, ahead?: RunsAhead): Generator<CheckProgress, CheckReport> {
  return new Checker(program, options, ahead).run();
}

class Checker {
  readonly #options: CheckOptions;
  readonly #subject: ReturnType<typeof subjectOf>;
  readonly #ahead: RunsAhead | undefined;
  readonly #stages: StageResult[] = [];
  readonly #faults: CheckFailure[] = [];
  readonly #departures = new Map<RuleId, CheckFailure>();
  #failure: CheckFailure | undefined;
  #safetyRuns = 0;
  #idleRate: number | undefined;

  constructor(program: Program, options: CheckOptions, ahead: RunsAhead | undefined) {
    this.#options = options;
    this.#subject = subjectOf(program, options);
    this.#ahead = ahead;
  }

  *run(): Generator<CheckProgress, CheckReport> {
    const { stages: wanted = STAGES, allStages = false } = this.#options;
    const { hasReferee, unchecked } = this.#subject;
    const known = this.#knownFailure();
    if (known !== undefined) {
      this.#addFault(known);
      this.#stages.push({ stage: known.stage as Stage, passed: false, runs: 1, events: known.end, isSafeAndLive: false, departures: [] });
    }
    for (const stage of known === undefined ? wanted : []) {
      const fault = yield* this.#runStage(stage);
      if (fault === undefined || allStages) continue;
      if (!hasReferee && !isUnsafe(fault.failure as Finding) && !fault.isBroken)
        yield* this.#seekViolation(wanted.slice(wanted.indexOf(stage)));
      break;
    }
    const departures = [...this.#departures.values()];
    return {
      stages: this.#stages,
      failure: this.#failure,
      faults: this.#faults,
      departures,
      unchecked: hasReferee ? unchecked : [],
      safetyRuns: this.#safetyRuns,
      idleRate: this.#idleRate,
    };
  }

  /** The probe, if the program broke down in it, or else the run of an earlier failure that fails again. */
  #knownFailure(): Trial | undefined {
    const [subject, { retry }] = [this.#subject, this.#options];
    if (subject.trial.isBroken) return subject.trial;
    const trial = retry && replay(subject, retry.stage, retry, retry.steps);
    // For a changed rule, only a violation settles both questions.
    return trial?.failure !== undefined && (subject.hasReferee || trial.isBroken || isUnsafe(trial.failure)) ? trial : undefined;
  }

  /** Returns the run that failed, if there is one. */
  *#runStage(stage: Stage): Generator<CheckProgress, Trial | undefined> {
    const { seed = 1, departures: treatment } = this.#options;
    const of = runsOf(this.#options, stage);
    const departed = new Set<RuleId>();
    const tally = { passed: true, runs: 0, events: 0 };
    let fault: Trial | undefined;
    for (let number = 0; number < of && fault === undefined; number++) {
      const progress = { stages: [...this.#stages], stage, runs: number + 1, of };
      yield progress;
      let clean = this.#ahead?.take(stage, number);
      if (clean === undefined || clean.departures.some((rule) => !this.#departures.has(rule))) {
        const run = stageRun(this.#subject, stage, seed, number);
        clean = { events: run.trial.head.number, departures: run.trial.departures };
        if (run.trial.failure === undefined && this.#stages.length === 0 && number === 0) checkDeterminism(this.#subject, run.trial);
        if (this.#stages.length === 0 && number === 0) this.#idleRate = run.trial.idleRate;
        if (run.trial.failure !== undefined) this.#ahead?.skip(stage);
        for (const rule of departuresToReport(run.trial)) yield* this.#noteDeparture(rule, progress);
        if (run.trial.failure !== undefined) fault = this.#addFault(yield* this.#explain(this.#subject, run, progress));
      }
      for (const rule of clean.departures) departed.add(rule);
      if (tally.passed) Object.assign(tally, { runs: number + 1, events: tally.events + clean.events });
      if (fault !== undefined || (departed.size > 0 && treatment !== 'warn')) tally.passed = false;
    }
    this.#stages.push({
      stage,
      ...tally,
      isSafeAndLive: fault === undefined,
      departures: RULE_IDS.filter((rule) => departed.has(rule)),
    });
    return fault;
  }

  /** Repeats a run up to its departure from a rule, if that rule is broken for the first time. */
  *#noteDeparture(rule: RuleId, progress: CheckProgress): Generator<CheckProgress> {
    if (this.#departures.has(rule)) return;
    const subject = { ...this.#subject, stopsAt: [rule] };
    const run = stageRun(subject, progress.stage, this.#options.seed ?? 1, progress.runs - 1);
    // Only a program that is not deterministic can get through the same run now.
    if (run.trial.failure === undefined) run.trial.fail(finding('not-deterministic', run.trial.head.number));
    const departure = failureOf(yield* this.#explain(subject, run, progress));
    this.#departures.set(rule, departure);
    if (this.#options.departures !== 'warn') this.#failure ??= departure;
  }

  /** A stall or an exception says nothing about safety, so the runs with faults are made again, with the safety monitors alone. */
  *#seekViolation(stages: readonly Stage[]): Generator<CheckProgress> {
    const subject = { ...this.#subject, isSafetyOnly: true };
    for (const stage of stages.filter((each) => each > 2)) {
      const of = runsOf(this.#options, stage);
      for (let number = 0; number < of; number++) {
        const progress = { stages: [...this.#stages], stage, runs: number + 1, of };
        yield progress;
        const run = stageRun(subject, stage, this.#options.seed ?? 1, number);
        if (run.trial.isBroken) return;
        this.#safetyRuns += 1;
        if (run.trial.failure === undefined) continue;
        this.#failure = undefined;
        this.#addFault(yield* this.#explain(subject, run, progress));
        return;
      }
    }
  }

  #addFault(trial: Trial): Trial {
    const fault = failureOf(trial);
    this.#faults.push(fault);
    this.#failure ??= fault;
    return trial;
  }

  *#explain(subject: Subject, run: StageRun, progress: CheckProgress): Generator<CheckProgress, Trial> {
    const { trial } = run;
    if (trial.failure?.rule === 'too-busy' || trial.isBroken) return trial;
    const cause = causeOf(trial);
    checkDeterminism(subject, trial);
    if (this.#options.shrinks === false || causeOf(trial) !== cause) return trial;
    const verdict = { stage: trial.stage, ...(trial.failure as Finding) };
    const call = RULE_IDS.some((rule) => rule === verdict.rule) ? trial.frames[verdict.frame]?.handled?.at(-1) : undefined;
    const shown = { ...progress, ...(call && { found: { verdict, call, nodes: trial.head.nodes.length } }) };
    yield { ...shown, steps: trial.end };
    const shrinking = shrink(subject, run);
    let step = shrinking.next();
    for (; !step.done; step = shrinking.next()) yield { ...shown, steps: step.value };
    return step.value;
  }
}

/** A run whose only departure grows into a breach of the same rule is reported, and shortened, once. */
function departuresToReport({ isBroken, departures, failure }: Trial): readonly RuleId[] {
  return isBroken || (failure?.cause === undefined && departures.every((rule) => rule === failure?.rule)) ? [] : departures;
}

/** Runs a check to its end. */
export function finish(checking: Generator<CheckProgress, CheckReport>): CheckReport {
  let step = checking.next();
  while (!step.done) step = checking.next();
  return step.value;
}

/** Repeats a run, and replaces its failure if the program answers differently. Printed text may differ, for example in its timestamps. */
function checkDeterminism(subject: Subject, trial: Trial): void {
  const { frames } = replay(subject, trial.stage, attemptOf(trial), trial.head.number);
  const differing = trial.frames.find(({ hash }, number) => hash !== frames[number]?.hash);
  if (differing === undefined || differing.event.type === 'origin' || trial.isSafetyOnly) return;
  trial.failure = undefined;
  trial.fail(finding('not-deterministic', differing.number, differing.event.node), differing.number);
}

function failureOf(trial: Trial): CheckFailure {
  const scenario = trial.recorded();
  const retry = { ...attemptOf(trial), stage: trial.stage as Stage, steps: trial.end };
  const verdict = scenario.cluster.code?.verdict as Verdict;
  const alsoDeparted = trial.rulings.filter(({ rule }) => rule !== verdict.rule).map((ruling) => ({ stage: trial.stage, ...ruling }));
  return { verdict, scenario, retry, alsoDeparted };
}
