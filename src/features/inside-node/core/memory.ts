/**
 * The state that is carried from one event of a node to the next, in order to put the substeps in order. It is immutable, so that every
 * frame can keep its own.
 */
import type { Index, MessageType, RaftState, Term } from '#raft';
import { NO_READS, type ReadTracking } from './reads.ts';

/** The work that waits for an fsync, and the node's role and term when the fsync began. */
export interface PendingFlush {
  /** The types of the messages that are sent when the fsync ends. */
  readonly messages: readonly MessageType[];
  /** The exact number of waiting messages, if the node has reported it. */
  readonly count?: number | undefined;
  readonly state: RaftState;
  readonly term: Term;
  /** The index up to which entries are applied when the fsync ends. */
  readonly commit: Index;
  /** The read calls that may be answered when the fsync ends. */
  readonly reads: ReadonlySet<number>;
}

export interface ReaderMemory {
  /**
   * The types of the requests and replies that the core has created since the last Ready. Messages that only a leader sends are left out,
   * because they normally do not wait for the disk.
   */
  readonly made: readonly MessageType[];
  /** The fsyncs in progress, by ID. */
  readonly flushes: ReadonlyMap<number, PendingFlush>;
  /** The ID of the fsync that blocks a synchronous Ready, or 0. */
  readonly waitsFor: number;
  /** The index of the last entry that was passed to the storage. */
  readonly written: Index;
  /** The index of the last entry that was passed to the apply thread, with asynchronous storage writes. */
  readonly handed: Index;
  /** The calls that this node has received and not yet answered. */
  readonly asked: ReadonlySet<number>;
  readonly reads: ReadTracking;
  /** The command lines that are running in this node's terminal, by job number. */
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
