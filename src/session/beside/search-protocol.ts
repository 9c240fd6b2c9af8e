/** What the worker of proofs is asked, and what it reports: plain data. */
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
  /** Looked for; undefined: any broken property. */
  readonly goal: PredicateName | undefined;
  /** 32-bit unsigned: the same job finds the same run. */
  readonly seed: number;
  /** Limits: events tried in all, and real milliseconds. Making a hit small comes on top. */
  readonly events: number;
  readonly millis: number;
}

/** How far a search has come. `millis`: real time. */
export interface SearchEffort {
  readonly schedules: number;
  readonly events: number;
  readonly millis: number;
  /** Where a goal is looked for: what has gone wrong on the way in other runs. */
  readonly aside: readonly OtherFailure[];
}

export type SearchReport =
  | { readonly type: 'searching'; readonly effort: SearchEffort; readonly strategy: Strategy }
  /** `tried`: smaller runs tried so far; `acts`: of the smallest of them that still goes wrong. */
  | { readonly type: 'minimising'; readonly effort: SearchEffort; readonly tried: number; readonly acts: number }
  /** `frame`: where it goes wrong, in the small run, or else in the run as it was hit. */
  | { readonly type: 'found'; readonly effort: SearchEffort; readonly found: SearchHit; readonly frame: FrameNumber }
  | { readonly type: 'nothing'; readonly effort: SearchEffort; readonly limit: 'events' | 'time' }
  /** The worker died, says nothing, or there is none. */
  | { readonly type: 'failed'; readonly detail: string };

/** Every behaviour of three members up to a bound. */
export interface ExploreJob {
  readonly brokenRules: readonly BreakId[];
  readonly bounds: Bounds;
  /** To look at, at most. */
  readonly states: number;
}

/** `millis`: real time. */
export interface ExploreEffort extends BreadthProgress {
  readonly millis: number;
}

export type ExploreReport =
  | { readonly type: 'exploring'; readonly effort: ExploreEffort }
  | { readonly type: 'reached'; readonly effort: ExploreEffort; readonly found: BreadthFound }
  /** `whole`: every behaviour within the bounds was looked at; else there are more states than it may look at. */
  | { readonly type: 'unbroken'; readonly effort: ExploreEffort; readonly whole: boolean }
  | { readonly type: 'failed'; readonly detail: string };

export interface CountJob {
  readonly scenario: Scenario;
  readonly head: FrameNumber;
}

/** What the rules were asked up to `head`. */
export interface CountReport {
  readonly head: FrameNumber;
  readonly tally: Tally;
}

/** What a run of a search gave, by its number. */
export type NumberedOutcome = ScheduleOutcome & { readonly number: number };

export type ProofRequest =
  /** `of`: workers that share the runs, with this one. */
  | { readonly type: 'search'; readonly job: SearchJob; readonly of: number }
  /** Makes every `of`-th run, from the `index`-th on, for another worker's search. */
  | { readonly type: 'help'; readonly job: SearchJob; readonly index: number; readonly of: number }
  | { readonly type: 'helped'; readonly made: readonly NumberedOutcome[] }
  /** `others`: where those are asked who take shares. */
  | { readonly type: 'explore'; readonly job: ExploreJob; readonly others: readonly MessagePort[] }
  /** To take the share `index` of `of`, and to be asked by that port. */
  | { readonly type: 'share'; readonly job: ExploreJob; readonly index: number; readonly of: number; readonly port: MessagePort }
  | { readonly type: 'count'; readonly id: number; readonly job: CountJob };

export type ProofReply =
  | { readonly type: 'search'; readonly report: SearchReport }
  | { readonly type: 'helped'; readonly made: readonly NumberedOutcome[] }
  | { readonly type: 'explore'; readonly report: ExploreReport }
  | { readonly type: 'count'; readonly id: number; readonly report: CountReport };
