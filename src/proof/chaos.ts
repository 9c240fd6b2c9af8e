/** A chaos run has a safety phase with random faults, followed by a liveness phase. A seed gives the same run on every computer. */
import { type BreakId, Random } from '#raft';
import type { Scenario } from '#scenario';
import type { ClusterSetup, Command, Frame, FrameNumber, Violation } from '#sim';
import { History } from './calls.ts';
import { DrivenRun, type TimedCommand } from './driven-run.ts';
import { Driver } from './driver.ts';
import { ExtraFaults } from './extra-faults.ts';
import { checkLinearizable } from './linearizability.ts';
import { checkLiveness, type Liveness } from './liveness.ts';
import { type Counts, Probes } from './probes.ts';
import { drawSwarm, type ExtraFault, type Strategy, type Workload } from './swarm.ts';

/** The reason why a run has failed. */
export type Failure =
  | { readonly type: 'violation'; readonly violation: Violation }
  /** No order of the key's calls explains the replies that the clients got. `call` is the one that cannot be placed. */
  | { readonly type: 'not-linearizable'; readonly key: string; readonly call: number; readonly frame: FrameNumber }
  | { readonly type: 'stuck'; readonly liveness: Liveness & { outcome: 'stuck' }; readonly frame: FrameNumber };

export interface ChaosRun {
  readonly seed: number;
  readonly strategy: Strategy;
  readonly events: number;
  /** The hash of the last frame, which is equal for equal runs. */
  readonly hash: number;
  readonly failure: Failure | undefined;
  /** True if the goal held at the end of the safety phase. */
  readonly reached: boolean;
  /** The outcome of the liveness phase. It is undefined if the run had no such phase, for example because it failed earlier. */
  readonly liveness: Liveness['outcome'] | undefined;
  readonly probes: Counts;
  /** The run as a scenario, with all its commands. */
  readonly scenario: Scenario;
  /** The same commands with their times, which is the form that `minimise` needs. */
  readonly timed: readonly TimedCommand[];
}

export interface ChaosOptions {
  readonly strategy?: Strategy;
  readonly brokenRules?: readonly BreakId[];
  readonly membership?: ClusterSetup['membership'];
  /** Replaces options that would be drawn. */
  readonly cluster?: Partial<ClusterSetup>;
  /** Returns a command to give instead of a random one, so that a campaign can aim at a rare situation. */
  readonly aim?: (frame: Frame) => Command | undefined;
  /** Local reads are not linearizable, so with them only the monitors judge the run. */
  readonly workload?: Workload;
  /** The number of events in the safety phase. By default it is random, from 200 to 1,799. */
  readonly events?: number;
  readonly liveness?: boolean;
  /**
   * The further kinds of faults to enable, which are random by default. They have their own random stream, so turning them off does not
   * shift the other streams.
   */
  readonly extraFaults?: readonly ExtraFault[];
  /** Ends the run at the first frame for which it returns true, as a violation would. */
  readonly goal?: (frame: Frame) => boolean;
}

/** The number of configurations that the linearizability checker may visit for a key whose replies the log's order does not explain. */
const CONFIGURATIONS = 200_000;

/** Clients that give up on an attempt early, and so send many requests twice. */
const RETRYING = { clientRetries: 3, callTimeout: 100_000 };

/** The independent random streams of a run. */
const STREAM = { length: 1, swarm: 2, faults: 3, core: 4, extraFaults: 5 };

export function chaosRun(seed: number, options: ChaosOptions = {}): ChaosRun {
  const { strategy = 'swarm', brokenRules = [], liveness = true, membership, workload } = options;
  const extraRandom = new Random(seed, STREAM.extraFaults);
  const drawn = drawSwarm(new Random(seed, STREAM.swarm), extraRandom, strategy, brokenRules);
  const swarm = {
    ...drawn,
    cluster: { ...drawn.cluster, ...(membership && { membership }), ...(workload && RETRYING), ...options.cluster },
    workload,
    extraFaults: options.extraFaults ?? drawn.extraFaults,
  };
  const events = options.events ?? drawLength(new Random(seed, STREAM.length));
  const [probes, history] = [new Probes(), new History()];
  const run = new DrivenRun(swarm.cluster, seed, (frame) => {
    probes.note(frame);
    history.note(frame);
  });
  const faultRandom = new Random(seed, STREAM.faults);
  safetyPhase(run, new Driver(swarm, faultRandom, new ExtraFaults(swarm, extraRandom)), faultRandom, events, options);
  const reached = options.goal?.(run.head) === true;
  const mustBeLinearizable = run.head.violations.length === 0 && !restsOnClocks(swarm.cluster) && workload !== 'local-reads';
  let failure = violationIn(run.head) ?? (mustBeLinearizable ? linearizabilityIn(history) : undefined);
  const livenessResult = failure === undefined && !reached && liveness ? checkLiveness(run, new Random(seed, STREAM.core)) : undefined;
  failure ??= violationIn(run.head) ?? stuck(livenessResult, run.head.number);
  return {
    seed,
    strategy,
    events: run.head.number,
    hash: run.head.hash,
    failure,
    reached,
    liveness: livenessResult?.outcome,
    probes: probes.counts,
    scenario: run.scenario(`chaos ${seed}`),
    timed: run.timed,
  };
}

function safetyPhase(run: DrivenRun, driver: Driver, random: Random, events: number, { goal, aim }: ChaosOptions): void {
  while (run.head.number < events) {
    const command = aim?.(run.head) ?? driver.next(run);
    if (command !== undefined) run.act(command);
    else if (!run.step()) run.act({ type: 'restart', node: 1 + random.below(run.head.nodes.length) });
    if (run.head.violations.length > 0 || goal?.(run.head) === true) return;
  }
}

/** Returns a number from 200 to 1,799. It picks one of three ranges, which begin at 200, 400 and 800, so that short runs are common. */
function drawLength(random: Random): number {
  const doubled = 200 * (1 << random.below(3));
  return doubled + random.below(doubled + 200);
}

export function violationIn({ violations }: Frame): Failure | undefined {
  const violation = violations.find(({ expected }) => !expected);
  return violation && { type: 'violation', violation };
}

/**
 * Returns true if reads are linearizable only as long as the clocks are right (thesis, section 6.4.1). A leader that was paused for longer
 * than its lease, and was replaced, serves stale reads. The monitors mark those as expected, but they miss the effects of calls without a
 * reply, which the history includes. The history of such a run is therefore not checked.
 */
function restsOnClocks({ leaseReads, checkQuorum }: ClusterSetup): boolean {
  return leaseReads && checkQuorum;
}

function linearizabilityIn(history: History): Failure | undefined {
  const verdict = checkLinearizable(history.operations(), CONFIGURATIONS);
  if (verdict.verdict !== 'illegal') return undefined;
  const call = verdict.calls.find((operation) => operation.call === verdict.blocked);
  return { type: 'not-linearizable', key: verdict.key, call: verdict.blocked, frame: call?.ended ?? 0 };
}

function stuck(liveness: Liveness | undefined, frame: FrameNumber): Failure | undefined {
  return liveness?.outcome === 'stuck' ? { type: 'stuck', liveness, frame } : undefined;
}
