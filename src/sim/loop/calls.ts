/** The simulated clients, one for each node and each with its own session. This tracks their requests, retries and results. */
import type { ClientAnswer, ClientOp, ClientRequest, ClientResult } from '#node';
import { assert, type NodeId } from '#raft';
import type { FrameNumber, VirtualTime } from '../command.ts';
import type { ClientCall } from '../frame.ts';

/** The number of recent calls that a frame holds. */
const CALLS_SHOWN = 64;

/** A call that has not ended yet. */
interface Pending {
  readonly request: ClientRequest;
  shown: ClientCall;
  /** The number of attempts that were dropped or refused. If this equals all attempts, the request cannot take effect. */
  drops: number;
}

export class Calls {
  /** The most recent calls, oldest first. Every change makes a new array. */
  shown: readonly ClientCall[] = [];
  /** The most retries of one call. */
  private readonly retries: number;
  private readonly pending = new Map<number, Pending>();
  private readonly sequence = new Map<NodeId, number>();
  private lastCall = 0;

  constructor(retries = 0) {
    this.retries = retries;
  }

  /** Numbers a request. Unless it comes from `ask`, no client waits for its response. */
  newRequest(node: NodeId, op: ClientOp): ClientRequest {
    const seq = (this.sequence.get(node) ?? 0) + 1;
    this.sequence.set(node, seq);
    return { call: ++this.lastCall, client: node, seq, op };
  }

  /** Starts a call. `version` is the version of the region's key range that the client knows, if regions have epochs. */
  ask(node: NodeId, op: ClientOp, now: VirtualTime, frame: FrameNumber, version?: number): ClientRequest {
    const request = { ...this.newRequest(node, op), ...(version === undefined ? {} : { version }) };
    const { call } = request;
    const shown: ClientCall = {
      call,
      node,
      op,
      askedAt: now,
      askedIn: frame,
      attempts: 1,
      status: 'pending',
      result: undefined,
      repeated: false,
      endedAt: 0,
    };
    this.pending.set(call, { request, shown, drops: 0 });
    this.shown = [...this.shown.slice(1 - CALLS_SHOWN), shown];
    return request;
  }

  isPending(call: number): boolean {
    return this.pending.has(call);
  }

  /** Returns the node that was asked last, or undefined if the call has ended or has no retry left. */
  askedBefore(call: number): NodeId | undefined {
    const pending = this.pending.get(call);
    return pending !== undefined && this.mayRetry(pending) ? pending.shown.node : undefined;
  }

  /** Records a retry at `node`, and returns the same request, so that at most one attempt takes effect. */
  askAgain(call: number, node: NodeId): ClientRequest {
    const pending = this.pending.get(call);
    assert(pending !== undefined, 'a call that is asked again has no answer yet');
    this.show(pending, { ...pending.shown, node, attempts: pending.shown.attempts + 1 });
    return pending.request;
  }

  /**
   * Handles a response. A dropped attempt does not end a call that can be retried. If an earlier attempt may still take effect, the call
   * ends with an unknown result.
   */
  answer({ call, result, repeated }: ClientAnswer, now: VirtualTime): void {
    const pending = this.pending.get(call);
    if (pending === undefined) return;
    const isRefused = 'refused' in result;
    if (result.ok || (result.reason !== 'dropped' && !isRefused)) return this.end(pending, result, now, repeated);
    pending.drops += 1;
    // After a region's refusal, do not wait for a retry if no attempt can still take effect. The client learns from the refusal.
    if (this.mayRetry(pending) && !(isRefused && pending.drops === pending.shown.attempts)) return;
    this.end(pending, pending.drops < pending.shown.attempts ? undefined : result, now);
  }

  /** Ends a call that has timed out. It may or may not take effect. */
  giveUp(call: number, now: VirtualTime): void {
    const pending = this.pending.get(call);
    if (pending !== undefined) this.end(pending, undefined, now);
  }

  /** Ends the calls that wait at a node that has stopped. A call with a retry left waits for its timeout instead. */
  giveUpAt(node: NodeId, now: VirtualTime): void {
    for (const pending of [...this.pending.values()]) {
      if (pending.shown.node === node && !this.mayRetry(pending)) this.end(pending, undefined, now);
    }
  }

  private mayRetry(pending: Pending): boolean {
    return pending.shown.attempts <= this.retries;
  }

  /** Ends a call. `result` is undefined if the outcome is unknown. */
  private end(pending: Pending, result: ClientResult | undefined, now: VirtualTime, repeated = false): void {
    this.pending.delete(pending.shown.call);
    this.show(pending, { ...pending.shown, status: result === undefined ? 'unknown' : 'answered', result, repeated, endedAt: now });
  }

  private show(pending: Pending, now: ClientCall): void {
    const at = this.shown.lastIndexOf(pending.shown);
    pending.shown = now;
    if (at >= 0) this.shown = this.shown.with(at, now);
  }
}
