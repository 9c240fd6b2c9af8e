/** The claims about the requests of clients and operators. */
import type { Entry, NodeId } from '#raft';
import type { Half } from '#sim';
import type { Refusal, RequestFate, RequestKind } from '../../summary/facts.ts';

/** `frame` is the step of the request's command, which identifies it. */
export interface Request extends Pick<RequestFate, 'frame' | 'kind'> {
  /** Present if the range has other requests of the same name. */
  readonly which?: Which;
}

/** `node` is present if it suffices. Otherwise the request is at `position`, from 1, among `count` namesakes. */
export type Which = { readonly node: NodeId } | { readonly position: number; readonly count: number };

/** `doomed`: it is not committed, and never can be. `unconfirmed`: it is committed, but its client got no response. `awaited`: that client still waits. */
export type Verdict =
  | ('committed' | 'acknowledged' | 'awaited' | 'unconfirmed' | 'uncommitted' | 'doomed' | 'discarded' | 'refused' | 'unsent' | 'mismatch')
  | ('waiting' | 'unanswered')
  | ('transferred' | 'transferring' | 'transfer-failed');

export type RefusalCause = Pick<Refusal, 'node' | 'reason'>;

export interface SteadyCount {
  readonly acknowledged: number;
  /** The acknowledged writes that a later leader lacked. */
  readonly missed: number;
  /** No committed write can have been lost. */
  readonly isSafe: boolean;
}

export interface RequestFacts {
  // Results.
  verdict: { requests: readonly Request[]; verdict: Verdict };
  'read-returned': { request: Request; value: string | null; isStale: boolean };
  survives: { request: Request };
  'write-lost': { request: Request; isAcknowledged: boolean };
  'won-without': { request: Request; node: NodeId };
  'steady-acknowledged': { count: number };
  /** It counts from the start of the run, because a scene can end long before the next one begins. */
  'steady-total': { count: number; isOver?: boolean };
  'steady-discarded': { count: number };

  // How a request was committed. `majority` is empty unless it matters which nodes made it.
  'committed-by': { request: Request; node: NodeId; majority: readonly NodeId[]; isJoint: boolean };
  'each-committed': { requests: readonly Request[]; node: NodeId };
  inherited: { request: Request; node: NodeId };
  forwarded: { request: Request; node: NodeId; leader: NodeId };
  /** `entry` is set if no other sentence names the write. */
  'copies-resent': { nodes: readonly NodeId[]; wereDropped: boolean; entry: Entry | undefined };
  'copies-lost': { nodes: readonly NodeId[]; wereDropped: boolean };
  'replies-dropped': { nodes: readonly NodeId[] };
  'crashed-before-reply': { request: Request; node: NodeId };
  /** `hadGivenUp`: the client timed out before the commit. */
  'no-response': { request: Request; hadGivenUp: boolean };
  'client-waits': { request: Request };

  // Why a request waits, or has failed.
  'too-few-copies': { request: Request; copies: readonly Half[] };
  holders: { request: Request; nodes: readonly NodeId[] };
  'in-no-log': { request: Request; node: NodeId };
  /** A null stands for an absent key. */
  'compared-value': { request: Request; key: string; expected: string | null; value: string | null };
  'still-saving': { request: Request; nodes: readonly NodeId[] };
  unacknowledged: { node: NodeId };
  'leader-lacks': { request: Request; node: NodeId };
  'forwarding-lost': { request: Request; node: NodeId; leader: NodeId; wasDown: boolean };
  'forwarding-queued': { request: Request; node: NodeId; leader: NodeId };
  /** `isFirst`: the other writes of the headline follow it. Without `isAtIndex`, the conflict is at an earlier index. */
  superseded: { request: Request; isFirst: boolean; isAtIndex: boolean };
  replaced: { request: Request; entry: Entry };
  unsaved: { request: Request; nodes: readonly NodeId[] };
  'safely-discarded': { requests: readonly Request[] };
  /** `naming` says how the sentence refers to its requests: as the only one, by their kind, or by their names. */
  'refused-because': { requests: readonly Request[]; cause: RefusalCause; naming: 'only' | RequestKind['type'] | 'names' };

  // How a read was served.
  'never-written': { key: string };

  // The sentences of a request's line, whose label is their subject.
  'fate-asked': { request: Request; node: NodeId };
  'fate-committed': { request: Request; node: NodeId; response: 'none' | 'ok' | 'mismatch' };
  'fate-returned': { request: Request; node: NodeId; value: string | null; isStale: boolean };
  'fate-refused': { request: Request; cause: RefusalCause };
  'fate-transferred': { request: Request; node: NodeId };
  'fate-transferring': { request: Request };
  'fate-lost': { request: Request; isAcknowledged: boolean };
  'fate-missed': { request: Request; node: NodeId; isAcknowledged: boolean };
  'fate-kept': { request: Request; node: NodeId };
  'fate-discarded': { request: Request };
  'fate-not-appended': { request: Request; node: NodeId };
  'fate-stored': { request: Request; nodes: readonly NodeId[]; isMinority: boolean; isDoomed: boolean };
  /** `acknowledged`: under a changed rule, the client was told of a commit that no leader has made. */
  'fate-client': { request: Request; state: 'acknowledged' | 'waiting' | 'timed-out' | 'unanswered' };
  'fate-crashed': { request: Request; node: NodeId };

  // Counts.
  'write-count': { count: number; committed: number; acknowledged: number; lost: number; isSafe: boolean };
  'read-count': { count: number; answered: number; stale: number };
  'steady-count': SteadyCount;
  'steady-unacknowledged': { count: number };
}
