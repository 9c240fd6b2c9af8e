/**
 * Finds a short run that fails the same rule.
 *
 * Removing commands from the first failing run leaves its idle time in place. So the search also makes new short runs that are dense with
 * faults, and changes the best run at random. Each attempt stops as soon as it is longer than the best.
 */

import type { TimedCommand } from '#proof';
import { Random } from '#raft';
import type { ClusterSetup } from '#sim';
import { addDenseFaults } from './dense-faults.ts';
import { fitsFamilies, playFamily, playLateRequest } from './families.ts';
import { awaitLeader, heal } from './progress.ts';
import { LOADS, recover, type StageRun, UNUSUAL_SIZES } from './stages.ts';
import { holdUnderLoad } from './steady.ts';
import { type Subject, Trial } from './trial.ts';

/** The events that shrinking may use: this many for each step of the best run so far, and at most `MOST_EVENTS`. */
const EVENTS_PER_STEP = 1_000;
const MOST_EVENTS = 40_000;
/** The longest new run. */
const LONGEST_NEW_RUN = 120;
/** A family's run is not shorter than this. */
const SHORTEST_FAMILY_RUN = 60;
/** The patience, in election timeouts, with which a shorter run without progress is sought. It is then confirmed with the full one. */
const SHORT_PATIENCE = 8;
/** Only the scripts of the first two stages find these, so no other run can be shorter. */
const OF_STEADY_PERIODS: readonly string[] = ['unsteady', 'request-rate'];

export interface Attempt {
  readonly cluster: ClusterSetup;
  readonly seed: number;
  readonly timed: readonly TimedCommand[];
}

export function attemptOf({ run }: Trial): Attempt {
  return { cluster: run.cluster, seed: run.seed, timed: run.timed };
}

/** Gives each command at its time. Stops at a failure, at frame `limit`, or optionally after the last command. */
export function replay(subject: Subject, stage: number, attempt: Attempt, limit: number, stopsAfterCommands = false): Trial {
  const trial = new Trial(subject, stage, attempt.cluster, attempt.seed);
  let next = 0;
  while (!trial.isOver && trial.head.number < limit) {
    const command = attempt.timed[next];
    if (command === undefined && stopsAfterCommands) break;
    if (command !== undefined && trial.run.isTimeFor(command)) {
      trial.run.actAgain(command);
      next += 1;
    } else if (!trial.step()) break;
  }
  return trial;
}

/** Yields the length of the best run after each attempt, so that the caller can report progress. */
export function* shrink(original: Subject, failed: StageRun): Generator<number, Trial> {
  const { failure, run } = failed.trial;
  const { snapshots, snapshotEvery } = run.cluster;
  const subject = snapshots ? { ...original, cluster: { ...original.cluster, snapshots, snapshotEvery } } : original;
  if (OF_STEADY_PERIODS.includes(failure?.rule ?? '')) return failed.trial;
  if (failure?.rule === 'unsteady-under-load') return yield* shrinkLoad(subject, failed.trial);
  if (failure?.wait !== undefined) return yield* shrinkStall(subject, failed);
  const search = new Search(subject, failed.trial);
  // A new run usually wins by far, so the first hit is not worth minimizing before some have been tried.
  while (search.hasBudget(0.25)) yield search.tryNewRun();
  yield* search.simplify(0.5);
  while (search.hasBudget(0.9)) yield search.tryChange();
  yield* search.simplify(1.2);
  return search.best;
}

class Search {
  best: Trial;
  readonly #subject: Subject;
  readonly #random = new Random(1);
  #events = 0;

  constructor(subject: Subject, failed: Trial) {
    this.#subject = subject;
    this.best = failed;
  }

  /** `share`: the part of the budget that may be used up to now. A failure in a start cannot come earlier. */
  hasBudget(share: number): boolean {
    const { end, run } = this.best;
    return end > run.cluster.voters && this.#events < share * Math.min(MOST_EVENTS, EVENTS_PER_STEP * end);
  }

  tryNewRun(): number {
    if (this.best.end > SHORTEST_FAMILY_RUN && fitsFamilies(this.#subject.cluster) && this.#random.below(4) === 0) {
      const trial = new Trial(this.#subject, this.best.stage, { ...this.#subject.cluster, voters: 5 }, this.#random.next() >>> 0);
      trial.limit = this.best.end;
      playFamily(trial, this.#random, this.#random.next() >>> 0);
      return this.#continue(trial, this.best.end);
    }
    if (this.best.end > LONGEST_NEW_RUN && this.#subject.cluster.given === undefined && this.#random.below(8) === 0) {
      const trial = new Trial(this.#subject, this.best.stage, { ...this.#subject.cluster, voters: 3 }, this.#random.next() >>> 0);
      trial.limit = LONGEST_NEW_RUN;
      playLateRequest(trial, this.#random);
      return this.#continue(trial, LONGEST_NEW_RUN);
    }
    const cluster = { ...this.#subject.cluster, voters: sizeOfNewRun(this.best, this.#random) };
    const trial = new Trial(this.#subject, this.best.stage, cluster, this.#random.next() >>> 0);
    return this.#continue(trial, Math.min(this.best.end, 12 + this.#random.below(LONGEST_NEW_RUN)));
  }

  tryChange(): number {
    const random = this.#random;
    const attempt = attemptOf(this.best);
    const { timed } = attempt;
    const position = random.below(timed.length + 1);
    const kind = random.below(8);
    if (kind < 2) return this.tryNewRun();
    if (kind < 5) {
      const prefix = replay(this.#subject, this.best.stage, attempt, this.best.end - 1 - random.below(Math.min(this.best.end, 60)));
      return this.#continue(prefix, this.best.end);
    }
    // Moves the later commands forward in time, and leaves out the first of them in one case of three.
    const gap = (timed[position]?.time ?? 0) - (timed[position - 1]?.time ?? 0);
    const shift = random.below(gap + 1);
    const later = timed.slice(position + (kind === 5 ? 1 : 0)).map((each) => ({ ...each, time: each.time - shift }));
    this.#try({ ...attempt, timed: [...timed.slice(0, position), ...later] });
    return this.best.end;
  }

  /** Tries the usual cluster, and then leaves out ever smaller groups of commands. */
  *simplify(share: number): Generator<number> {
    const { voters } = this.best.run.cluster;
    if (this.hasBudget(share)) this.#try({ ...attemptOf(this.best), cluster: { ...this.#subject.cluster, voters } });
    for (let width = Math.max(1, this.best.run.timed.length >> 1); width >= 1; width >>= 1) {
      for (let from = this.best.run.timed.length - width; from >= 0 && this.hasBudget(share); from -= width) {
        const attempt = attemptOf(this.best);
        this.#try({ ...attempt, timed: attempt.timed.toSpliced(from, width) });
        yield this.best.end;
      }
    }
  }

  #continue(trial: Trial, limit: number): number {
    addDenseFaults(trial, this.#random, limit);
    this.#offer(trial);
    return this.best.end;
  }

  #try(attempt: Attempt): void {
    this.#offer(replay(this.#subject, this.best.stage, attempt, this.best.end));
  }

  #offer(trial: Trial): void {
    const { best } = this;
    this.#events += trial.head.number + 1;
    if (trial.failure === undefined || causeOf(trial) !== causeOf(best)) return;
    if (trial.end < best.end || (trial.end === best.end && trial.run.timed.length <= best.run.timed.length)) this.best = trial;
  }
}

/** Three nodes give short runs, but a failure on a cluster of an unusual size probably depends on that size. */
function sizeOfNewRun({ run: { cluster } }: Trial, random: Random): number {
  return random.below(4) < (UNUSUAL_SIZES.includes(cluster.voters) ? 3 : 1) ? cluster.voters : 3;
}

/** Identifies a failure well enough to keep the search from drifting to another bug. */
export function causeOf({ failure, head }: Trial): string {
  if (failure?.rule === 'violation') return failure.field;
  if (failure?.rule !== 'program-failed') return `${failure?.rule ?? ''}${failure?.isBreach ? ' breach' : ''}`;
  const problem = head.handled?.at(-1)?.problem;
  // The same mistake has other terms and indexes in a shorter run.
  return problem?.kind === 'bad-output' ? JSON.stringify(problem).replaceAll(/\d+/g, '') : JSON.stringify(problem);
}

/** Begins the steady writes as soon as there is a leader. */
function* shrinkLoad(subject: Subject, failed: Trial): Generator<number, Trial> {
  let best = failed;
  for (const load of LOADS) {
    const trial = new Trial(subject, failed.stage, failed.run.cluster, failed.run.seed);
    const ids = trial.head.nodes.map(({ id }) => id);
    trial.limit = best.end - 1;
    trial.boot();
    heal(trial);
    awaitLeader(trial, ids);
    holdUnderLoad(trial, load);
    if (causeOf(trial) === causeOf(failed)) best = trial;
    yield best.end;
  }
  return best;
}

/** Seeks fewer faults after which the healed cluster still makes no progress. */
function* shrinkStall(subject: Subject, { trial: failed, faults }: StageRun): Generator<number, Trial> {
  if (faults === undefined) return failed;
  const random = new Random(1);
  let best = failed;
  let events = 0;
  const offer = (attempt: Attempt): boolean => {
    const [quick, limit] = [replay(subject, failed.stage, attempt, best.end, true), best.end];
    recover(quick, SHORT_PATIENCE);
    events += quick.head.number;
    if (causeOf(quick) !== causeOf(failed) || quick.end >= limit) return false;
    const confirmed = replay(subject, failed.stage, attempt, limit, true);
    recover(confirmed);
    events += confirmed.head.number;
    if (causeOf(confirmed) !== causeOf(failed) || confirmed.end >= limit) return false;
    best = confirmed;
    return true;
  };
  let attempt: Attempt = { ...attemptOf(failed), timed: faults };
  while (events < MOST_EVENTS / 2) {
    const trial = new Trial(subject, failed.stage, { ...subject.cluster, voters: sizeOfNewRun(best, random) }, random.next() >>> 0);
    addDenseFaults(trial, random, Math.min(best.end, 10 + random.below(50)));
    if (offer(attemptOf(trial))) attempt = attemptOf(trial);
    yield best.end;
  }
  for (let width = Math.max(1, attempt.timed.length >> 1); width >= 1; width >>= 1) {
    for (let from = attempt.timed.length - width; from >= 0 && events < MOST_EVENTS; from -= width) {
      const shorter = { ...attempt, timed: attempt.timed.toSpliced(from, width) };
      if (offer(shorter)) attempt = shorter;
      yield best.end;
    }
  }
  return best;
}
