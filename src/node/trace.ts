/** The core's inputs and Readys in one event. Only a node with `NodeConfig.traces` records them. */
import { APPEND_THREAD, APPLY_THREAD, type Message, type MessageType, type RaftState, type RawNode, type Ready, type Term } from '#raft';

/** A message that the core has stepped, or another call of the library. */
export interface CoreInput {
  readonly name: MessageType | 'StartNode' | 'RestartNode' | 'ApplyConfChange';
  /** `storage`: a response that the node gives itself once it has saved or applied something. `held`: a proposal that has waited for a leader. */
  readonly source: 'outside' | 'storage' | 'start' | 'apply' | 'held';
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

/** Records the fsync that the latest Ready has started. */
export function traceFlush(trace: Trace | undefined, id: number): void {
  const latest = trace?.readys.at(-1);
  if (latest !== undefined) latest.flush = id;
}

/** Records a message that the core steps or, with `role`, that the last one has reached the role's step function. */
export function traceStep(trace: Trace | undefined, raw: RawNode, isAsync: boolean, { type, from, term }: Message, role?: RaftState): void {
  const last = trace?.inputs.at(-1);
  const isFromThread = from === APPEND_THREAD || from === APPLY_THREAD;
  if (role !== undefined && last !== undefined) last.role = role;
  // With synchronous storage, the threads' responses are a detail of Advance.
  else if (!isFromThread || isAsync) {
    const source = isFromThread || (from === raw.id && type.endsWith('Resp')) ? 'storage' : 'outside';
    trace?.inputs.push({ name: type, source, terms: { message: term, own: raw.term }, after: trace.readys.length });
  }
}
