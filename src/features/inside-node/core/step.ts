/** One substep inside a machine: something goes from one of its parts to another. */
import type { AnyFact } from '#node';
import type { Index } from '#raft';
import type { Flight } from '#sim';

export const SUBSTEP_KINDS = [
  /** A client asks. */
  'ask',
  /** What it asked goes on to the core. */
  'propose',
  /** The client is told no. */
  'refuse',
  /** A message from another machine reaches the core. */
  'arrive',
  /** The transport says how sending went. */
  'report',
  /** The clock moves the core. */
  'tick',
  /** An operator's order. */
  'order',
  /** The core decides; its facts say what. */
  'core',
  /** Entries are new in the core's log. */
  'append',
  /** The commit index moves. */
  'commit',
  /** The node loop takes what is to be done. */
  'ready',
  'send',
  /** Into the disk's cache and into MemoryStorage. */
  'write',
  /** A flush begins. */
  'flush',
  /** It is over: what was written is durable. */
  'flushed',
  /** A snapshot becomes the table. */
  'install',
  /** Committed entries go to the thread that applies them (asynchronous storage writes). */
  'hand',
  'apply',
  'read',
  'answer',
  /** The watches of an etcd server are told of what was applied. */
  'watch',
  /** An etcd server calls another one, or answers it. */
  'call',
  /** A terminal shows something. */
  'print',
  /** The core hears that all of the Ready is done. */
  'advance',
  /** The table is written down. */
  'snapshot',
  /** The log's beginning goes. */
  'compact',
  /** Disk to memory to core. */
  'start',
  'stop',
  /** Something happens to the disk itself. */
  'disk',
] as const;

export type SubstepKind = (typeof SUBSTEP_KINDS)[number];

export interface Substep {
  readonly kind: SubstepKind;
  readonly facts: readonly AnyFact[];
  /** Messages that leave, or the one that arrives. */
  readonly flights: readonly Flight[];
  /** Entries that it is about; 0, 0: none. */
  readonly from: Index;
  readonly to: Index;
  /** The client's call that it is about; 0: none. */
  readonly call: number;
}
