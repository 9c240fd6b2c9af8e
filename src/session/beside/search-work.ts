/** The work of the worker of proofs, in slices: between two of them it can be asked something else. Real time is handed in. */
import { CountedRun, goalOf, help, type SearchHit, type SearchOptions, type SearchProgress, type SharedSchedules, search } from '#proof';
import { framesOfActs, type RunOptions } from '#scenario';
import { DEFAULT_SETUP, type FrameNumber } from '#sim';
import type { CountJob, CountReport, NumberedOutcome, SearchEffort, SearchJob, SearchReport } from './search-protocol.ts';

/** How long one slice may take, in milliseconds, and EVENTS_A_STEP events more: a report follows each, so a person sees it move. */
const SLICE = 80;

/** Frames counted between two looks at the clock. */
const FRAMES = 500;

/** Reports after every slice; the last report is `found` or `nothing`. */
export function* searchInSlices(job: SearchJob, millis: () => number, helped?: SharedSchedules): Generator<SearchReport> {
  const began = millis();
  const work = search(optionsOf(job), helped);
  const effort = ({ schedules, events, aside }: Omit<SearchEffort, 'millis'>): SearchEffort => ({
    schedules,
    events,
    aside,
    millis: spent,
  });
  // Making a hit small is no searching: the rate is that until the hit.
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

/** What was made in each slice, until a run hits. */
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

/** Counts runs one after another, and goes on where the last one was if it has only grown. */
export class Counter {
  #run: CountedRun | undefined;

  /** Undefined after every slice but the last. */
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
