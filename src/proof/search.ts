/**
 * Find a run that goes wrong: strategies take turns with fresh seeds until one of them hits, then the hit is made small. No strategy wins always: what
 * needs a leader as the victim is found by one, what needs few, well placed delays by another.
 *
 * A generator that stops after every schedule, so that whoever runs it (a worker, a command) can tell how far it is, or give up.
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
  /** Events to try in all, at most. */
  readonly events: number;
  /** Looked for in place of a violation. What else goes wrong on the way is told, and the search goes on. */
  readonly goal?: SearchGoal;
  /** False: the hit is given as it is. */
  readonly small?: boolean;
}

/** A situation that need not be wrong. */
export interface SearchGoal {
  readonly holds: (frame: Frame) => boolean;
}

/** Tried so far. */
interface SearchTotals {
  readonly schedules: number;
  readonly events: number;
  /** What went wrong in runs that had not reached the goal, each once. */
  readonly aside: readonly OtherFailure[];
}

/** Searches have no liveness phase, so nothing is stuck in them. */
export type OtherFailure = PropertyName | 'not-linearizable';

export type SearchProgress =
  | ({ readonly phase: 'searching'; readonly strategy: Strategy } & SearchTotals)
  | ({ readonly phase: 'minimising' } & SearchTotals & MinimiseProgress);

export interface SearchHit extends SearchTotals {
  readonly failure: Failure | undefined;
  readonly strategy: Strategy;
  /** Of the hit. */
  readonly seed: number;
  /** As it was hit, and, if it could be made smaller, small: with the frame in which it goes wrong. */
  readonly scenario: Scenario;
  readonly minimised: Minimised | undefined;
}

/** Twelve turns. */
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

/** Runs that making it small may take. */
const MINIMISING = 600;

/** Events from one stop of the generator to the next, at most: what giving up may have to wait for. */
export const MAX_EVENTS_PER_STEP = 2_000;

/** What a schedule gave, without the run. */
export interface ScheduleOutcome {
  readonly events: number;
  readonly isHit: boolean;
  /** What else went wrong in it. */
  readonly wrong: OtherFailure | undefined;
}

/** How schedules are shared: this search makes every `of`-th, and finds in `known`, by their numbers, what others have made. */
export interface SharedSchedules {
  readonly of: number;
  readonly known: Map<number, ScheduleOutcome>;
}

/** Schedules that a search may be ahead of its helpers; then it does their work too. */
const AHEAD = 40;

/** The same hit with any number of helpers: schedules count in the order of their numbers. */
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
      const minimised = options.small === false ? undefined : yield* makeSmall(run, goal, tried);
      return { ...tried, failure: run.failure, strategy, seed: run.seed, scenario: run.scenario, minimised };
    }
    if (outcome.wrong !== undefined && !aside.includes(outcome.wrong)) aside.push(outcome.wrong);
    yield { ...tried, phase: 'searching', strategy, aside: [...aside] };
  }
  return undefined;
}

/** Every `of`-th schedule from the `index`-th on (from 1), up to its first hit: for a search that is helped. */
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

/** The property that is broken, or what else is wrong. */
export function failureName(failure: Failure): OtherFailure | 'stuck' {
  return failure.type === 'violation' ? failure.violation.property : failure.type;
}

function* makeSmall(run: ChaosRun, goal: SearchGoal | undefined, tried: SearchTotals): Generator<SearchProgress, Minimised | undefined> {
  const { cluster, seed } = run.scenario;
  const work = minimise(
    { cluster, seed, timed: run.timed },
    sameFailure(run.failure, goal),
    Math.min(run.events + 200, MAX_EVENTS_PER_STEP),
    MINIMISING,
  );
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
    yield { ...tried, phase: 'minimising', ...value };
  }
}

/** The goal, or else the same property, whichever frame and whoever. */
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
