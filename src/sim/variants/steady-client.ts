/** The steady client, which `write-every` switches on: it keeps writing at the leader of the highest term. */
import { type ClientOp, decodeRequest, type NodeOutput } from '#node';
import type { Index, NodeId, Term } from '#raft';
import type { FrameNumber, VirtualTime } from '../command.ts';
import type { Frame, NodeView, SteadyWrites } from '../frame.ts';
import { entryAt } from '../log-view.ts';
import type { Calls } from '../loop/calls.ts';
import type { EventQueue } from '../loop/event-queue.ts';
import { leaderOf } from '../role.ts';
import type { ClusterSetup } from '../setup.ts';

export function hasSteadyClient({ etcd, regions, raftexample }: ClusterSetup): boolean {
  return !etcd && !raftexample && regions.length === 0;
}

export function isSteadyWrite({ event }: Frame): boolean {
  return event.type === 'command' && event.by === 'client';
}

/** Returns the number of the client's call that a node has at this index. */
export function callAt({ log }: NodeView, index: Index): number | undefined {
  const entry = entryAt(log, index);
  return entry?.type === 'EntryNormal' && entry.data !== undefined ? decodeRequest(entry.data)?.call : undefined;
}

/**
 * After every event, the queue holds one write exactly if the client is on, its last write has ended, time runs, and the leader of the
 * highest term is running. That write is addressed to this leader.
 */
export class SteadyClient {
  readonly #queue: EventQueue;
  readonly #calls: Calls;
  readonly #electionTimeout: VirtualTime;
  #state: SteadyWrites = { every: 0, acknowledged: 0, lost: 0, stalledSince: undefined };
  #sent = 0;
  #nextTime: VirtualTime = 0;
  #queuedAt: NodeId | undefined;
  /** `index` is 0 until a node has applied the write. */
  #pending: { readonly call: number; index: Index } | undefined;
  /** The acknowledged writes that no later leader has lacked. */
  #kept: { readonly call: number; readonly index: Index; readonly term: Term }[] = [];
  #checkedTerm: Term = 0;
  #lastProgress: { readonly number: FrameNumber; readonly time: VirtualTime } = { number: 0, time: 0 };

  constructor(setup: ClusterSetup, queue: EventQueue, calls: Calls) {
    this.#queue = queue;
    this.#calls = calls;
    this.#electionTimeout = setup.tick * setup.electionTick;
  }

  /** `every` is 0 to stop. */
  setInterval(every: VirtualTime, time: VirtualTime, number: FrameNumber): void {
    this.#state = { ...this.#state, every };
    this.#nextTime = time;
    this.#lastProgress = { number, time };
    this.withdrawWrite();
  }

  /** Takes the next write out of the queue until `settle`, so that manual mode does not wait for it. */
  withdrawWrite(): void {
    if (this.#queuedAt !== undefined) this.#queue.extract(({ due }) => due.type === 'write');
    this.#queuedAt = undefined;
  }

  /** Call it when the queued write is due. */
  takeWrite(now: VirtualTime): ClientOp {
    this.#queuedAt = undefined;
    this.#nextTime = now + this.#state.every;
    this.#sent += 1;
    return { type: 'put', key: 'n', value: `${this.#sent}` };
  }

  /** Restores the invariant after an event, and returns the state for its frame. */
  settle(frame: Frame, output: NodeOutput | undefined): SteadyWrites {
    const { number, time } = frame;
    const { every } = this.#state;
    const leader = leaderOf(frame);
    if (isSteadyWrite(frame)) this.#pending = { call: frame.calls.at(-1)?.call ?? 0, index: 0 };
    this.#followWrite(frame, output);
    if (leader !== undefined && leader.term > this.#checkedTerm) this.#countLost(leader);
    const isOn = every > 0 && frame.manual === undefined;
    if (!isOn) this.#lastProgress = { number, time };
    const target = isOn && leader?.paused === false ? leader.id : undefined;
    this.#address(this.#pending === undefined ? target : undefined, time);
    const isOverdue = time - this.#lastProgress.time > every + this.#electionTimeout;
    const staysStalled = this.#state.stalledSince === this.#lastProgress.number;
    const stalledSince = isOn && (target === undefined || isOverdue || staysStalled) ? this.#lastProgress.number : undefined;
    if (stalledSince !== this.#state.stalledSince) this.#state = { ...this.#state, stalledSince };
    return this.#state;
  }

  #followWrite({ facts, number, time }: Frame, output: NodeOutput | undefined): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    for (const fact of facts) if (fact.type === 'Applied' && fact.call === pending.call) pending.index = fact.index;
    if (this.#calls.isPending(pending.call)) return;
    this.#pending = undefined;
    if (!output?.answers.some(({ call, result }) => call === pending.call && result.ok)) return;
    this.#kept.push({ ...pending, term: output.node.term });
    this.#state = { ...this.#state, acknowledged: this.#state.acknowledged + 1 };
    this.#lastProgress = { number, time };
  }

  #countLost(leader: NodeView): void {
    this.#checkedTerm = leader.term;
    this.#kept = this.#kept.filter(
      ({ call, index, term }) => term >= leader.term || index <= leader.log.snapshot.index || callAt(leader, index) === call,
    );
    this.#state = { ...this.#state, lost: this.#state.acknowledged - this.#kept.length };
  }

  #address(node: NodeId | undefined, now: VirtualTime): void {
    if (node === this.#queuedAt) return;
    this.withdrawWrite();
    if (node !== undefined) this.#queue.push(Math.max(now, this.#nextTime), node, { type: 'write' });
    this.#queuedAt = node;
  }
}
