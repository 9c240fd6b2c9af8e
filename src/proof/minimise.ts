/**
 * Shrinks a failing run to a small one that fails in the same way. It removes commands (ddmin, Zeller and Hildebrandt 2002) and nodes, and
 * resets options to their defaults.
 *
 * Commands are placed by their times and not by frame numbers, so that removing one does not move the others.
 */
import type { Scenario } from '#scenario';
import { type ClusterSetup, type Command, DEFAULT_SETUP, type Frame } from '#sim';
import { DrivenRun, play, type TimedCommand } from './driven-run.ts';

/** A run to try: a cluster, a seed, and commands with their times. */
interface Attempt {
  readonly cluster: ClusterSetup;
  readonly seed: number;
  readonly timed: readonly TimedCommand[];
}

/** Returns true for a frame that shows the original failure. */
type Fails = (frame: Frame) => boolean;

export interface Minimised {
  readonly scenario: Scenario;
  /** The frame in which the scenario fails. */
  readonly frame: number;
  /** The number of runs that were tried. */
  readonly tried: number;
}

/** `acts` is the number of commands in the smallest failing run so far. */
export interface MinimiseProgress {
  readonly tried: number;
  readonly acts: number;
}

/**
 * Returns the smallest failing run found, or undefined if the attempt does not fail when it is replayed. A run may take `most` events, and
 * at most `budget` runs are tried. It yields after each run, so that its caller can report progress or give up.
 */
export function* minimise(
  attempt: Attempt,
  fails: Fails,
  most: number,
  budget: number,
): Generator<MinimiseProgress, Minimised | undefined> {
  let tried = 0;
  let best = attempt;
  const attemptFails = (candidate: Attempt): boolean => {
    tried += 1;
    return failing(candidate, fails, most) !== undefined;
  };
  const first = failing(best, fails, most);
  if (first === undefined) return undefined;
  for (let round = 0; round < 3; round++) {
    const before = size(best);
    for (const candidates of [withDefaultOption, withoutLastNode]) {
      for (const candidate of candidates(best)) {
        if (tried >= budget) break;
        if (attemptFails(candidate)) best = candidate;
        yield { tried, acts: best.timed.length };
      }
    }
    for (let width = Math.max(1, best.timed.length >>> 1); width >= 1; width >>>= 1) {
      for (let from = best.timed.length - width; from >= 0 && tried < budget; from -= width) {
        const candidate = { ...best, timed: [...best.timed.slice(0, from), ...best.timed.slice(from + width)] };
        if (attemptFails(candidate)) best = candidate;
        yield { tried, acts: best.timed.length };
      }
    }
    if (size(best) === before) break;
  }
  const run = failing(best, fails, most);
  return run && { scenario: run.scenario('counterexample'), frame: run.head.number, tried };
}

/** Replays an attempt for at most `most` frames. Returns the run if it fails, and otherwise undefined. */
function failing({ cluster, seed, timed }: Attempt, fails: Fails, most: number): DrivenRun | undefined {
  const run = new DrivenRun(cluster, seed);
  return play(run, timed, most, fails) ? run : undefined;
}

/** Returns a measure of an attempt that shrinks as commands, voters and changed options are removed. */
function size({ cluster, timed }: Attempt): number {
  return (
    timed.length * 100 + cluster.voters + Object.keys(cluster).filter((name) => !isLeftAsItIs(cluster, name as keyof ClusterSetup)).length
  );
}

/** Returns true if an option is not reset: it already has its default, is a list, or is the number of voters. */
function isLeftAsItIs(cluster: ClusterSetup, name: keyof ClusterSetup): boolean {
  return cluster[name] === DEFAULT_SETUP[name] || name === 'voters' || name === 'brokenRules' || Array.isArray(cluster[name]);
}

/** Yields the attempt once for each option that can be reset to its default, with that option reset. */
function* withDefaultOption(attempt: Attempt): Generator<Attempt> {
  const names = Object.keys(attempt.cluster) as (keyof ClusterSetup)[];
  for (const name of names) {
    if (isLeftAsItIs(attempt.cluster, name)) continue;
    // Lease-based reads need CheckQuorum, so that option is not removed on its own.
    const cluster = { ...attempt.cluster, [name]: DEFAULT_SETUP[name] };
    if (cluster.leaseReads && !cluster.checkQuorum && attempt.cluster.checkQuorum) continue;
    yield { ...attempt, cluster };
  }
}

/** Yields the attempt without its last initial node, and without the commands that name it. Partitions and topologies are kept. */
function* withoutLastNode(attempt: Attempt): Generator<Attempt> {
  const { voters, learners } = attempt.cluster;
  if (voters <= 1) return;
  const gone = voters + learners;
  const kept = attempt.timed.filter(({ command }) => !namesNode(command, gone));
  const cluster = learners > 0 ? { ...attempt.cluster, learners: learners - 1 } : { ...attempt.cluster, voters: voters - 1 };
  yield { ...attempt, cluster, timed: kept };
}

function namesNode(command: Command, node: number): boolean {
  const fields = [command, ...('changes' in command ? command.changes : [])] as readonly Record<string, unknown>[];
  if (command.type === 'partition' || command.type === 'topology') return false;
  return fields.some((field) => ['node', 'from', 'to', 'peer', 'nodeId'].some((name) => field[name] === node));
}
