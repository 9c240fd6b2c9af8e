/** The search worker's tasks, divided into slices so that it can receive messages between them. The caller supplies the real clock. */
import { CountedRun, goalOf, help, type SearchHit, type SearchOptions, type SearchProgress, type SharedSchedules, search } from '#proof';
import { framesOfActs, type RunOptions } from '#scenario';
import { DEFAULT_SETUP, type FrameNumber } from '#sim';
import type { CountJob, CountReport, NumberedOutcome, SearchEffort, SearchJob, SearchReport } from './search-protocol.ts';

/**
 * The length of a slice in milliseconds, which one step of the search may overrun. A report follows each slice, so the user sees progress.
 */
const SLICE = 80;

/** The number of frames that are counted between two readings of the clock. */
const FRAMES = 500;

/** Runs a random search, and yields a report after every slice. The last report is `found` or `nothing`. */
export function* searchInSlices(job: SearchJob, millis: () => number, helped?: SharedSchedules): Generator<SearchReport> {
  const began = millis();
  const work = search(optionsOf(job), helped);
  const effort = ({ schedules, events, aside }: Omit<SearchEffort, 'millis'>): SearchEffort => ({
    schedules,
    events,
    aside,
    millis: spent,
  });
  // The time spent on minimizing is left out, so that the reported rate is that of the search itself.
  let spent = 0;
  let isSearching = true;
  let last: Omit<SearchEffort, 'millis'> = { schedules: 0, events: 0, aside: [] };
  let sliceEnd = began + SLICE;
  for (;;) {
    const { done, value } = work.next();
    if (isSearching) spent = millis() - began;
    isSearching = !done && value.phase === 'searching';
    if (done) {
      if (value === undefined) yield { type: 'nothing', effort: effort(last), limit: 'events' };
      else yield { type: 'found', effort: effort(value), found: value, frame: frameOf(value) };
      return;
    }
    last = value;
    const now = millis();
    if (value.phase === 'searching' && now - began >= job.millis) {
      yield { type: 'nothing', effort: effort(last), limit: 'time' };
      return;
    }
    if (now < sliceEnd) continue;
    yield reportOf(value, effort(value));
    sliceEnd = millis() + SLICE;
  }
}

/**
 * Runs a part of another worker's schedules (random runs), and yields the outcomes of each slice. It ends at the first run that fails or
 * reaches the goal.
 */
export function* helpInSlices(job: SearchJob, index: number, of: number, millis: () => number): Generator<readonly NumberedOutcome[]> {
  let made: NumberedOutcome[] = [];
  let sliceEnd = millis() + SLICE;
  for (const one of help(optionsOf(job), index, of)) {
    made.push(one);
    if (!one.isHit && millis() < sliceEnd) continue;
    yield made;
    made = [];
    sliceEnd = millis() + SLICE;
  }
}

function optionsOf({ brokenRules, seed, events, goal }: SearchJob): SearchOptions {
  const timeout = DEFAULT_SETUP.electionTick * DEFAULT_SETUP.tick;
  return { brokenRules, seed, events, ...(goal && { goal: goalOf(goal, timeout) }) };
}

function frameOf({ minimised, failure, scenario }: SearchHit): FrameNumber {
  if (minimised !== undefined) return minimised.frame;
  if (failure?.type === 'violation') return failure.violation.frame;
  return failure?.frame ?? framesOfActs(scenario);
}

function reportOf(progress: SearchProgress, effort: SearchEffort): SearchReport {
  if (progress.phase === 'searching') return { type: 'searching', effort, strategy: progress.strategy };
  const { tried, acts } = progress;
  return { type: 'minimising', effort, tried, acts };
}

/** Counts the rules' decisions in one run after another. If a run only extends the previous one, the count continues from there. */
export class Counter {
  #run: CountedRun | undefined;

  /** Yields after each slice, and returns the report at the end. */
  *count({ scenario, head }: CountJob, millis: () => number, options: RunOptions = {}): Generator<undefined, CountReport> {
    if (this.#run?.continues(scenario) !== true) this.#run = new CountedRun(scenario, options);
    const run = this.#run;
    let sliceEnd = millis() + SLICE;
    while (!run.runTo(scenario, head, FRAMES)) {
      if (millis() < sliceEnd) continue;
      yield undefined;
      sliceEnd = millis() + SLICE;
    }
    return { head: run.head, tally: run.tally };
  }
}
