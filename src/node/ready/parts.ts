/** The types that the files of the Ready loop share. */
import type { ConfState, Index, MemoryStorage, Message, RawNode, Ready, Rules } from '#raft';
import type { Disk } from '#wal';
import type { Application } from '../application.ts';
import type { Journal } from '../journal.ts';
import type { Outbox } from '../outbox.ts';
import type { NodeConfig } from '../protocol.ts';
import type { StateMachine } from '../state-machine.ts';

/** The objects that `Node` creates or recovers when it starts a process. */
export interface ProcessParts {
  readonly config: NodeConfig;
  /** Raft's safety rules as small functions. A scenario can break one on purpose, to show why it is needed. */
  readonly rules: Rules;
  /** The Raft core. */
  readonly raw: RawNode;
  /** The copy of the log in memory, from which the core reads. */
  readonly storage: MemoryStorage;
  /** The write-ahead log (WAL) and the snapshot files on `disk`. */
  readonly journal: Journal;
  readonly disk: Disk;
  readonly machine: StateMachine;
  /** Set only if the state machine is an etcd server. It is then the same object as `machine`. */
  readonly application: Application | undefined;
  /** Collects the output of the current event. */
  readonly out: Outbox;
  /** The index of the snapshot from which the state machine starts, or 0. */
  readonly snapshotIndex: Index;
  /** The cluster's membership at that index. */
  readonly conf: ConfState;
}

export type Send = (message: Message) => void;

export interface ReadyHandler {
  /** True while the handler cannot take another Ready. */
  readonly isBlocked: boolean;
  handle(ready: Ready): void;
  /** Called when the time for a batch of the apply thread has passed. Only asynchronous storage writes have that thread. */
  applied?(id: number): void;
}
