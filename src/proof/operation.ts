/** The operations of a client history, which is the input of the linearizability checker. */
import type { ClientOp } from '#node';
import type { Index } from '#raft';
import type { FrameNumber } from '#sim';

/** The end of a call that never ends. */
export const NEVER = Number.POSITIVE_INFINITY;

export type OperationResult =
  /** `value` is the value that a get has read, or that a successful write has replaced. */
  | { readonly type: 'found'; readonly value: string | null }
  /** A cas has found a value other than the expected one. */
  | { readonly type: 'mismatch' }
  /** The client got no reply. */
  | { readonly type: 'unknown' };

/** One call that took effect, or may have. */
export interface Operation {
  /** The number of the call in its run. */
  readonly call: number;
  readonly op: ClientOp;
  /** The frame in which the call was made. */
  readonly asked: FrameNumber;
  /** The frame in which the reply came, or in which a call without a reply was applied. It is `NEVER` if neither is known. */
  readonly ended: FrameNumber;
  readonly result: OperationResult;
  /** The call's position in the log, if the run has shown it: a write's own index, or the applied index at which a read was served. */
  readonly at?: Index;
}
