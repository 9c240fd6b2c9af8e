/** The etcd part of the node protocol (protocol.ts). A machine may run an etcd server, with a terminal, in place of the key-value table. */
import type { NodeId } from '#raft';

export interface EtcdOptions {
  /** The length of one tick, in microseconds. */
  readonly tick: number;
  /** The database's size limit in bytes; 0 selects etcd's default. */
  readonly quota: number;
  /** How much history automatic compaction keeps, in milliseconds; 0 keeps all of it. */
  readonly retention: number;
}

/** Input to a member's terminal: a command line, or Ctrl-C for a running job. */
export type TerminalOp = { readonly type: 'run'; readonly line: string } | { readonly type: 'interrupt'; readonly job: number };

/** The state of an etcd server apart from its keys. Revisions are as in etcd's responses. */
export interface ServerView {
  /** The server's own clock, in milliseconds. */
  readonly clock: number;
  readonly revision: number;
  /** Reads below this revision are refused; -1 if nothing has been compacted. */
  readonly compacted: number;
  /** The sizes of the database file, in bytes. */
  readonly database: { readonly size: number; readonly inUse: number; readonly quota: number };
  readonly alarms: readonly string[];
  readonly leases: readonly LeaseView[];
  /** `next` is the first revision that has not been sent to the watch. */
  readonly watches: readonly { readonly key: string; readonly rangeEnd: string; readonly next: number }[];
}

export interface LeaseView {
  /** The lease ID as etcdctl prints it. */
  readonly id: string;
  /** The granted time to live, in seconds. */
  readonly ttl: number;
  /** The expiry time on the server's clock; undefined on a follower, because only the leader expires leases. */
  readonly end: number | undefined;
  readonly keys: readonly string[];
}

/** What happened when a client with several endpoints tried one of them. */
export type EndpointOutcome =
  /** The call was sent. */
  | 'asked'
  /** There is no connection, so the client tries the next endpoint. */
  | 'unreachable'
  /** No response came, and the client repeats the call at the next endpoint. */
  | 'repeated'
  /** No response came. The call may have taken effect, so the client does not repeat it. */
  | 'given-up';

/** What a member's terminal reports. Jobs are numbered from 1 after each start of the member. */
export type TerminalFact =
  | { readonly type: 'JobStarted'; readonly job: number; readonly line: string }
  | { readonly type: 'Printed'; readonly job: number; readonly text: string; readonly isError: boolean }
  /** `exit` is the exit status, or -1 after Ctrl-C. */
  | { readonly type: 'JobEnded'; readonly job: number; readonly exit: number }
  /** A client with several endpoints tried `node` (0: no member has that address). `call` is the method's name in etcd's API. */
  | { readonly type: 'EndpointTried'; readonly node: NodeId; readonly call: string; readonly outcome: EndpointOutcome };
