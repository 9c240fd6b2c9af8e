/**
 * The messages between the page and the search worker, which are plain data.
 *
 * The random search tries schedules, which are runs with random faults, until one is a hit: it fails, or reaches the goal. Further workers,
 * called helpers, run some of the schedules. The breadth-first search divides its states into shares, one for each worker.
 */
import type {
  Bounds,
  BreadthFound,
  BreadthProgress,
  OtherFailure,
  PredicateName,
  ScheduleOutcome,
  SearchHit,
  Strategy,
  Tally,
} from '#proof';
import type { BreakId } from '#raft';
import type { Scenario } from '#scenario';
import type { FrameNumber } from '#sim';

export interface SearchJob {
  readonly brokenRules: readonly BreakId[];
  /** The situation to search for. If it is undefined, the search looks for any violation. */
  readonly goal: PredicateName | undefined;
  /** An unsigned 32-bit integer. The same job always finds the same run. */
  readonly seed: number;
  /** The limit on the total number of events. Minimizing a hit does not count towards it. */
  readonly events: number;
  /** The limit in real milliseconds, which does not apply to minimizing either. */
  readonly millis: number;
}

/** The work that a search has done so far. `millis` is real time. */
export interface SearchEffort {
  readonly schedules: number;
  readonly events: number;
  readonly millis: number;
  /** The failures of other runs that a search for a goal has met on its way. */
  readonly aside: readonly OtherFailure[];
}

export type SearchReport =
  | { readonly type: 'searching'; readonly effort: SearchEffort; readonly strategy: Strategy }
  /** `tried` counts the smaller runs tried so far, and `acts` the commands of the smallest one that still fails. */
  | { readonly type: 'minimising'; readonly effort: SearchEffort; readonly tried: number; readonly acts: number }
  /** `frame` is the frame of the failure, in the minimized run if there is one, and otherwise in the original run. */
  | { readonly type: 'found'; readonly effort: SearchEffort; readonly found: SearchHit; readonly frame: FrameNumber }
  | { readonly type: 'nothing'; readonly effort: SearchEffort; readonly limit: 'events' | 'time' }
  /** The worker has crashed, has timed out, or could not be started. */
  | { readonly type: 'failed'; readonly detail: string };

/** A breadth-first search of every behaviour of three nodes within the bounds. */
export interface ExploreJob {
  readonly brokenRules: readonly BreakId[];
  readonly bounds: Bounds;
  /** The maximum number of states to explore. */
  readonly states: number;
}

/** The work that a breadth-first search has done so far. `millis` is real time. */
export interface ExploreEffort extends BreadthProgress {
  readonly millis: number;
}

export type ExploreReport =
  | { readonly type: 'exploring'; readonly effort: ExploreEffort }
  | { readonly type: 'reached'; readonly effort: ExploreEffort; readonly found: BreadthFound }
  /**
   * No violation was found. `whole` is true if every behaviour within the bounds was explored, and false if the limit of states ended the
   * search.
   */
  | { readonly type: 'unbroken'; readonly effort: ExploreEffort; readonly whole: boolean }
  | { readonly type: 'failed'; readonly detail: string };

/** A request to count how often each Raft rule was consulted in a run, up to frame `head`. */
export interface CountJob {
  readonly scenario: Scenario;
  readonly head: FrameNumber;
}

/** The counts of the rules' decisions up to frame `head`. */
export interface CountReport {
  readonly head: FrameNumber;
  readonly tally: Tally;
}

/** The outcome of a schedule that a helper has run, with the schedule's number. */
export type NumberedOutcome = ScheduleOutcome & { readonly number: number };

export type ProofRequest =
  /** Starts a random search. `of` is the number of workers that share the schedules, including this one. */
  | { readonly type: 'search'; readonly job: SearchJob; readonly of: number }
  /** Runs every `of`-th schedule from number `index` on, for another worker's search. */
  | { readonly type: 'help'; readonly job: SearchJob; readonly index: number; readonly of: number }
  | { readonly type: 'helped'; readonly made: readonly NumberedOutcome[] }
  /** Starts a breadth-first search. `others` are the ports of the workers that hold the other shares. */
  | { readonly type: 'explore'; readonly job: ExploreJob; readonly others: readonly MessagePort[] }
  /** Takes share `index` out of `of` in a breadth-first search, and serves it on `port`. */
  | { readonly type: 'share'; readonly job: ExploreJob; readonly index: number; readonly of: number; readonly port: MessagePort }
  | { readonly type: 'count'; readonly id: number; readonly job: CountJob };

export type ProofReply =
  | { readonly type: 'search'; readonly report: SearchReport }
  | { readonly type: 'helped'; readonly made: readonly NumberedOutcome[] }
  | { readonly type: 'explore'; readonly report: ExploreReport }
  | { readonly type: 'count'; readonly id: number; readonly report: CountReport };
