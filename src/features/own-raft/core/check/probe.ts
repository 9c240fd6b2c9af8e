/** A first run without faults, which shows how a program uses its timers and what it reveals of its state. */
import type { Program } from '#node';
import type { ClusterSetup } from '#sim';
import type { RuleId } from '../referee/rules.ts';
import type { TimingProfile } from '../referee/timing.ts';
import { awaitLeader, PATIENCE } from './progress.ts';
import { type Stage, seedOfRun } from './stages.ts';
import { Trial } from './trial.ts';

/** The most events before the first election, and the election timeouts in which a leader should follow. */
const MOST_EVENTS = 200_000;
const LEADER_PATIENCE = 8;
/** The longest name that a link can hold. */
const LONGEST_NAME = 400;

export interface Probe {
  readonly trial: Trial;
  readonly timing: TimingProfile;
  /** The given cluster, with the program's election timer. */
  readonly cluster: ClusterSetup;
  /** The rules that the referee cannot apply to this program. */
  readonly unchecked: readonly RuleId[];
}

/** Runs three empty nodes up to their first election. */
function firstElection(program: Program, { given: _, ...cluster }: ClusterSetup, stage: Stage, seed: number): Trial {
  const trial = new Trial({ program, cluster, hasReferee: false }, stage, { ...cluster, voters: 3 }, seedOfRun(seed, 1, 0));
  const isWaiting = (): boolean => trial.timing.electionTimer === undefined && trial.head.time < PATIENCE * trial.timeout;
  while (isWaiting() && trial.head.number < MOST_EVENTS && trial.step());
  return trial;
}

function withTimerOf({ timing: { electionTimer } }: Trial, cluster: ClusterSetup): ClusterSetup {
  return electionTimer === undefined || electionTimer.length > LONGEST_NAME ? cluster : { ...cluster, electionTimer };
}

/** Returns the cluster with the name of the timer that starts the program's elections, if there is one. */
export function withElectionTimer(program: Program, cluster: ClusterSetup): ClusterSetup {
  return withTimerOf(firstElection(program, cluster, 1, 1), cluster);
}

export function probe(program: Program, cluster: ClusterSetup, stage: Stage, seed: number): Probe {
  const trial = firstElection(program, cluster, stage, seed);
  const { electionTimer, isPolled, timeout } = trial.timing;
  if (electionTimer !== undefined) awaitLeader(trial, [1, 2, 3], LEADER_PATIENCE);
  const calls = trial.frames.flatMap(({ handled = [] }) => handled.flatMap((call) => (call.problem === undefined ? [call] : [])));
  const appends = calls.filter(({ input, after }) => input.type === 'appendEntries' && input.args.term === after.currentTerm);
  const restartsTimer = appends.some(({ effects }) =>
    effects.some((effect) => effect.type === 'setTimer' && effect.name === electionTimer),
  );
  const hidesProgress = calls.some(({ after }) => after.role === 'leader' && after.nextIndex === undefined);
  return {
    trial,
    timing: { electionTimer, isPolled, timeout },
    cluster: withTimerOf(trial, cluster),
    unchecked: [
      ...(isPolled || (appends.length > 0 && !restartsTimer) ? (['reset-timer', 'keep-timer'] as const) : []),
      ...(hidesProgress ? (['progress-reset', 'match-index'] as const) : []),
    ],
  };
}
