/** Given logs: the persistent state with which the nodes of a cluster start, in place of empty disks. */
import type { Index, NodeId, Term } from '#raft';

export interface GivenEntry {
  readonly term: Term;
  /** Such as `x=1`, which writes a key. Any other text is only shown. */
  readonly command?: string;
}

export interface GivenRow {
  /** Such as `a`, for the row that a figure calls (a). */
  readonly label?: string;
  /** The entry at index i is `entries[i - 1]`. */
  readonly entries: readonly GivenEntry[];
  readonly term: Term;
  /** Marks a term that was written, where the default would be the same. See `isTermStated` of the scenario layer. */
  readonly statesTerm?: true;
  /** 0: no vote is given. */
  readonly vote: NodeId;
  readonly commit: Index;
  /** A snapshot has replaced the entries up to this index, which is at most `commit`. Only with `algorithm: paper`. */
  readonly snapshot?: Index;
  /** The node counts as a member but does not start. */
  readonly down: boolean;
  /** The node starts as the leader of its term. Only with `algorithm: paper`. */
  readonly leader?: GivenLeader;
}

/** By follower. One that is left out has the value of a leader that has just been elected. */
export interface GivenLeader {
  readonly nextIndex: Readonly<Record<NodeId, Index>>;
  readonly matchIndex: Readonly<Record<NodeId, Index>>;
}

/** One row per node: node i is `logs[i - 1]`. */
export type GivenLogs = readonly GivenRow[];

/** `label` and `command` are lengths in UTF-16 code units. */
export const GIVEN_LIMITS = { nodes: 9, entries: 64, term: 9_999, label: 12, command: 24 } as const;

/** The write in the given entry at index i has the call number `GIVEN_CALLS + i`, which no client of a run reaches. */
export const GIVEN_CALLS = 1_000_000;

/** The texts that a row can hold and still be printed and read back. */
export const GIVEN_TEXT = /^(?!\s)[^()[\];#"\uff01-\uff5e]+(?<!\s)$/;
