/** What must be remembered of a machine from one of its events to the next, to tell their order. Never changed, so that every frame can keep its own. */
import type { Index, MessageType, RaftState, Term } from '#raft';
import { NO_READS, type ReadTracking } from './reads.ts';

/** What waits for a flush. */
export interface PendingFlush {
  /** Types of the messages that leave when it is over. */
  readonly messages: readonly MessageType[];
  /** Their exact number, if the node has reported it. */
  readonly count?: number | undefined;
  readonly state: RaftState;
  readonly term: Term;
  /** Up to here entries are applied when it is over. */
  readonly commit: Index;
  /** Reads that may be answered when it is over. */
  readonly reads: ReadonlySet<number>;
}

export interface ReaderMemory {
  /** Answers and requests that the core has made since the last Ready, by their type. What a leader makes beside them leaves by itself. */
  readonly made: readonly MessageType[];
  /** By the number of the flush. */
  readonly flushes: ReadonlyMap<number, PendingFlush>;
  /** The flush that a synchronous Ready waits for; 0: none. */
  readonly waitsFor: number;
  /** The last entry that was handed out to be written. */
  readonly written: Index;
  /** The last entry that was handed out to be applied. */
  readonly handed: Index;
  /** Calls that were asked here and have no answer. */
  readonly asked: ReadonlySet<number>;
  readonly reads: ReadTracking;
  /** Command lines that go on at this machine, by the number of their job. */
  readonly typed: ReadonlyMap<number, string>;
}

export const EMPTY_MEMORY: ReaderMemory = {
  made: [],
  flushes: new Map(),
  waitsFor: 0,
  written: 0,
  handed: 0,
  asked: new Set(),
  reads: NO_READS,
  typed: new Map(),
};
