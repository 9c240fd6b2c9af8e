/** The core's inputs and Readys in one event. Only a node with `NodeConfig.traces` records them. */
import type { Message, MessageType, RaftState, Ready, Term } from '#raft';

/** A message that the core has stepped, or another call of the library. */
export interface CoreInput {
  readonly name: MessageType | 'StartNode' | 'RestartNode' | 'ApplyConfChange';
  /** `storage`: a response that the node gives itself once it has saved or applied something. */
  readonly source: 'outside' | 'storage' | 'start' | 'apply';
  /** The number of Readys that the event had taken before. */
  readonly after: number;
  /** The terms that `Step` compared. */
  readonly terms?: { readonly message: Term; readonly own: Term };
  /** The role whose step function the message has reached, if any. */
  role?: RaftState;
}

export interface TracedReady {
  readonly ready: Ready;
  /** The messages to other nodes that leave before the save, and those that wait for it. */
  readonly early: readonly Message[];
  readonly late: readonly Message[];
  readonly sendsFirst: boolean;
  /** The id of its fsync; 0 if it needs none. */
  flush: number;
}

export interface Trace {
  readonly inputs: CoreInput[];
  readonly readys: TracedReady[];
  /** The ticks since the node's previous event. */
  ticks: number;
}

export function emptyTrace(): Trace {
  return { inputs: [], readys: [], ticks: 0 };
}
