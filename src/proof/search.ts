/**
 * The random search for a failing run. It tries chaos runs, called schedules, with successive seeds until one is a hit, which means that it
 * fails or reaches the goal. It then minimizes that run. The strategies take turns, because none is always the best: some bugs need a fault
 * at the leader, and others need a few well-placed delays.
 *
 * The search is a generator that yields after every schedule, so that its caller can report progress or give up.
 */
import type { BreakId } from '#raft';
import type { Scenario } from '#scenario';
import type { Frame, PropertyName } from '#sim';
import { type ChaosRun, chaosRun, type Failure, violationIn } from './chaos.ts';
import { type Minimised, type MinimiseProgress, minimise } from './minimise.ts';
import type { Strategy } from './swarm.ts';

export interface SearchOptions {
  readonly brokenRules: readonly BreakId[];
  readonly seed: number;
  /** The search gives up once its schedules have had this many events in total. */
  readonly events: number;
  /** A situation to search for in place of a violation. Any failures on the way are reported, and the search continues. */
  readonly goal?: SearchGoal;
  /** If false, the hit is not minimized. */
  readonly small?: boolean;
}

/** A situation to search for, which need not be a violation. */
export interface SearchGoal {
  readonly holds: (frame: Frame) => boolean;
}

/** The work that a search has done so far. */
interface SearchTotals {
  readonly schedules: number;
  readonly events: number;
  /** The distinct failures of the runs that did not reach the goal. */
  readonly aside: readonly OtherFailure[];
}

/** The name of a failure. The search has no liveness phase, so its runs never count as stuck. */
export type OtherFailure = PropertyName | 'not-linearizable';

export type SearchProgress =
  | ({ readonly phase: 'searching'; readonly strategy: Strategy } & SearchTotals)
  | ({ readonly phase: 'minimising' } & SearchTotals & MinimiseProgress);

export interface SearchHit extends SearchTotals {
  readonly failure: Failure | undefined;
  readonly strategy: Strategy;
  /** The seed of the run that was the hit. */
  readonly seed: number;
  /** The run as it was found. */
  readonly scenario: Scenario;
  /** The minimized run. It is undefined if minimization was turned off, or could not reproduce the failure. */
  readonly minimised: Minimised | undefined;
}

/** The strategies that successive schedules use, in a cycle. */
const TURNS: readonly Strategy[] = [
  'swarm',
  'moments',
  'leader',
  'museum',
  'swarm',
  'moments',
  'leader',
  'museum',
  'moments',
  'leader',
  'museum',
  'delays',
];

/** The maximum number of runs that minimization tries. */
const MAX_MINIMISING_RUNS = 600;

/** The maximum number of events between two yields, which limits how long a caller must wait to give up. */
export const MAX_EVENTS_PER_STEP = 2_000;

/** The result of a schedule, without its run. */
export interface ScheduleOutcome {
  readonly events: number;
  readonly isHit: boolean;
  /** The schedule's failure, if it had one. */
  readonly wrong: OtherFailure | undefined;
}

/**
 * Divides the schedules among `of` workers. This search runs every `of`-th schedule, and finds the others' outcomes in `known`, by number.
 */
export interface SharedSchedules {
  readonly of: number;
  readonly known: Map<number, ScheduleOutcome>;
}

/** The number of its own schedules by which a search may be ahead of its helpers. Beyond that, it runs their schedules too. */
const AHEAD = 40;

/** Searches for a hit. Outcomes are counted in the order of the schedules, so the hit is the same with any number of helpers. */
export function* search(
  options: SearchOptions,
  helped: SharedSchedules = { of: 1, known: new Map() },
): Generator<SearchProgress, SearchHit | undefined> {
  const { goal } = options;
  const { known } = helped;
  const aside: OtherFailure[] = [];
  let events = 0;
  let own = 1;
  for (let schedules = 1; events < options.events; schedules++) {
    const strategy = TURNS[schedules % TURNS.length] as Strategy;
    const before = { schedules: schedules - 1, events };
    while (!known.has(schedules)) {
      const number = own > schedules + AHEAD * helped.of ? schedules : own;
      if (number === own) own += helped.of;
      known.set(number, outcomeOf(runOf(options, number), goal));
      if (!known.has(schedules)) yield { ...before, phase: 'searching', strategy, aside: [...aside] };
    }
    const outcome = known.get(schedules) as ScheduleOutcome;
    known.delete(schedules);
    events += outcome.events;
    const tried: SearchTotals = { schedules, events, aside };
    if (outcome.isHit) {
      const run = runOf(options, schedules);
      const minimised = options.small === false ? undefined : yield* minimiseHit(run, goal, tried);
      return { ...tried, failure: run.failure, strategy, seed: run.seed, scenario: run.scenario, minimised };
    }
    if (outcome.wrong !== undefined && !aside.includes(outcome.wrong)) aside.push(outcome.wrong);
    yield { ...tried, phase: 'searching', strategy, aside: [...aside] };
  }
  return undefined;
}

/** Helps another worker's search by running every `of`-th schedule from number `index` on, until one is a hit. The numbers begin at 1. */
export function* help(options: SearchOptions, index: number, of: number): Generator<ScheduleOutcome & { readonly number: number }, void> {
  for (let number = index; ; number += of) {
    const outcome = outcomeOf(runOf(options, number), options.goal);
    yield { ...outcome, number };
    if (outcome.isHit) return;
  }
}

function runOf({ brokenRules, goal, seed }: SearchOptions, number: number): ChaosRun {
  const strategy = TURNS[number % TURNS.length] as Strategy;
  return chaosRun((seed + number) >>> 0, { strategy, brokenRules, liveness: false, ...(goal && { goal: goal.holds }) });
}

function outcomeOf({ events, failure, reached }: ChaosRun, goal: SearchGoal | undefined): ScheduleOutcome {
  const wrong = failure && failureName(failure);
  return { events, isHit: goal === undefined ? failure !== undefined : reached, wrong: wrong === 'stuck' ? undefined : wrong };
}

/** Returns the violated property, or else the type of the failure. */
export function failureName(failure: Failure): OtherFailure | 'stuck' {
  return failure.type === 'violation' ? failure.violation.property : failure.type;
}

function* minimiseHit(run: ChaosRun, goal: SearchGoal | undefined, tried: SearchTotals): Generator<SearchProgress, Minimised | undefined> {
  const { cluster, seed } = run.scenario;
  const work = minimise(
    { cluster, seed, timed: run.timed },
    sameFailure(run.failure, goal),
    Math.min(run.events + 200, MAX_EVENTS_PER_STEP),
    MAX_MINIMISING_RUNS,
  );
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
    yield { ...tried, phase: 'minimising', ...value };
  }
}

/**
 * Returns a test for the goal, or else for a violation of the same property in any frame and at any node. No other failure is recognized.
 */
function sameFailure(failure: Failure | undefined, goal: SearchGoal | undefined): (frame: Frame) => boolean {
  if (goal !== undefined) return goal.holds;
  if (failure?.type === 'violation') {
    const { property } = failure.violation;
    return (frame) => {
      const now = violationIn(frame);
      return now?.type === 'violation' && now.violation.property === property;
    };
  }
  return () => false;
}
