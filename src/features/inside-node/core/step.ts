/** A substep is one part of an event inside a node, in which something typically moves from one component to another. */
import type { AnyFact } from '#node';
import type { Index } from '#raft';
import type { Flight } from '#sim';

export const SUBSTEP_KINDS = [
  /** A client's request, or input from a terminal, reaches the node. */
  'ask',
  /** A proposal or a read request is passed to the core. */
  'propose',
  /** The node rejects a client's request. */
  'refuse',
  /** A message from another node arrives. */
  'arrive',
  /** The transport reports the outcome of a snapshot, or that a peer is unreachable. */
  'report',
  /** The clock ticks the core. */
  'tick',
  /** An operator's command, such as a leadership transfer, reaches the node. */
  'order',
  /** The core makes the decisions that the substep's facts describe. */
  'core',
  /** The core appends entries to its log. */
  'append',
  /** The commit index advances. */
  'commit',
  /** The node loop takes a Ready from the core. */
  'ready',
  'send',
  /** The Ready is written to the disk's cache and to MemoryStorage. */
  'write',
  /** An fsync begins. */
  'flush',
  /** The fsync ends, so the written data is durable. */
  'flushed',
  /** A received snapshot replaces the state machine's contents. */
  'install',
  /** Committed entries go to the thread that applies them (asynchronous storage writes). */
  'hand',
  'apply',
  'read',
  'answer',
  /** An etcd server notifies its watches of the applied changes. */
  'watch',
  /** An etcd server sends a gRPC request or reply to another server, or a client tries an endpoint. */
  'call',
  /** A command in the terminal prints output, waits or ends. */
  'print',
  /** Advance tells the core that the Ready has been handled. */
  'advance',
  /** The node saves a snapshot of its state machine. */
  'snapshot',
  /** The node discards the beginning of its log. */
  'compact',
  /** The node starts, and loads its disk into MemoryStorage and the core. */
  'start',
  'stop',
  /** A command acts on the disk directly, as a disk fault does. */
  'disk',
] as const;

export type SubstepKind = (typeof SUBSTEP_KINDS)[number];

export interface Substep {
  readonly kind: SubstepKind;
  readonly facts: readonly AnyFact[];
  /** The messages that are sent, or the one that arrives. */
  readonly flights: readonly Flight[];
  /**
   * The range of entries that the substep concerns, inclusive. Both are 0 if there is none, and a snapshot or compaction sets only `to`.
   */
  readonly from: Index;
  readonly to: Index;
  /** The number of the client call that the substep concerns, or 0. */
  readonly call: number;
}
