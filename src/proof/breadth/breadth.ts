/**
 * The options and results of the breadth-first search, which explores every behaviour of a small cluster up to given bounds. In each state
 * it tries every choice: a message in flight arrives, a node campaigns, a leader gets a request, or a node crashes and restarts. The nodes
 * run the real code, and their transitions are cached (machines.ts).
 *
 * No time passes: a message arrives only when it is chosen, an fsync finishes at once, and no clock ticks, so there are no heartbeats. Two
 * states are equal if they agree in the nodes' contents, the messages in flight, the remaining budget, and the history that the safety
 * properties need (ledger.ts). A state is identified by a 64-bit fingerprint.
 *
 * A violation is reached by the fewest possible choices. It is reported only after a run of the whole cluster, with all monitors, has
 * reproduced it.
 */
import type { BreakId } from '#raft';
import type { BreadthFound } from './replay.ts';
import type { BreadthState } from './state.ts';

/** The limits on one behaviour. The arrivals of messages are limited only by `depth`. */
export interface Bounds {
  /** The maximum number of choices. If it is absent, the search continues until nothing is left to choose. */
  readonly depth?: number;
  readonly campaigns: number;
  readonly requests: number;
  /** The maximum number of crashes. A crashed node loses whatever is not on its disk, and restarts at once. */
  readonly crashes: number;
  /** The maximum number of messages in flight, if there is one. When more are sent, the search tries every way to lose the excess. */
  readonly flights?: number;
}

export interface Breadth {
  readonly voters: number;
  readonly brokenRules: readonly BreakId[];
  readonly bounds: Bounds;
  /** The maximum number of states to explore. Each takes about 40 bytes, and those of the current depth take as much again. */
  readonly states: number;
  /** If true, which is the default, states that differ only in the numbering of the nodes count as one. */
  readonly symmetric?: boolean;
  /** Is called with each new state. */
  readonly watch?: (state: BreadthState) => void;
}

export interface BreadthProgress {
  /** The number of distinct states found. */
  readonly states: number;
  /** The number of choices tried, in all states together. */
  readonly choices: number;
  /** The number of choices in the longest behaviour explored. */
  readonly depth: number;
}

export interface BreadthReport extends BreadthProgress {
  /** True if every behaviour within the bounds was explored. */
  readonly exhausted: boolean;
  readonly found: BreadthFound | undefined;
}
