/**
 * Reads under way at one member: asked, confirmed by the leader (ReadIndex), and answered once the state machine has come that far, so that
 * each sees all that was written before it was asked (thesis 6.4).
 */

import type { ConfState, Index, Message, NodeId, ReadState } from '#raft';
import type { ReadView } from './protocol.ts';
import type { ProcessParts } from './ready/parts.ts';

interface AppliedState {
  /** Last entry given to the state machine. */
  readonly applied: Index;
  readonly conf: ConfState;
}

interface PendingRead {
  readonly call: number;
  readonly key: string;
  /** As in ClientRequest. */
  readonly version: number | undefined;
}

export class Reads {
  private readonly member: ProcessParts;
  readonly #state: AppliedState;
  /** Not confirmed yet, by call number. */
  private readonly asked = new Map<number, PendingRead>();
  /** Confirmed, and waiting for the state machine to catch up. */
  private confirmed: { readonly index: Index; readonly read: PendingRead }[] = [];
  /** What others have forwarded to the only voter before it could answer. */
  private readonly early: Message[] = [];

  constructor(member: ProcessParts, state: AppliedState) {
    this.member = member;
    this.#state = state;
  }

  /** False when there is nobody to ask. */
  ask(call: number, key: string, version?: number): boolean {
    const { raw } = this.member;
    if (raw.lead === 0 || this.isStranger()) return false;
    this.asked.set(call, { call, key, version });
    raw.readIndex(contextOf(call));
    return true;
  }

  /** A read that another member forwards to this one. */
  forwarded(message: Message): void {
    if (!this.isAlone()) this.member.raw.step(message);
    else if (this.isEarlyAlone()) this.early.push(message);
    else if (!this.isStranger()) this.member.raw.step(message);
  }

  confirm(states: readonly ReadState[]): void {
    for (const { index, requestCtx } of states) {
      const read = this.asked.get(callOf(requestCtx));
      if (read === undefined) continue;
      this.asked.delete(read.call);
      this.confirmed.push({ index, read });
    }
    if (states.length > 0) this.serve();
  }

  /**
   * The only voter confirms its reads itself, at once, though after a restart it may know less to be committed than it had answered before. So its reads wait
   * until something of its own term is applied, and see all that is; those that others pass on to it too. (etcd's state machine outlives a restart; ours is made again from the log.)
   */
  serve(): void {
    if (this.isEarlyAlone()) return;
    const { raw, machine, out } = this.member;
    const { applied } = this.#state;
    for (const message of this.early.splice(0)) raw.step(message);
    if (this.confirmed.length === 0) return;
    const alone = this.isAlone();
    for (const { index: confirmed, read } of this.confirmed) {
      if (confirmed > applied) continue;
      const refusal = machine.readRefusal?.(read.key, read.version);
      if (refusal !== undefined) {
        out.answers.push({ call: read.call, result: refusal });
        continue;
      }
      const index = alone ? applied : confirmed;
      out.facts.push({ type: 'ReadServed', call: read.call, index });
      out.answers.push({ call: read.call, result: { ok: true, value: machine.get(read.key), index } });
    }
    this.confirmed = this.confirmed.filter(({ index }) => index > applied);
  }

  /** Returns the reads that wait at this member; undefined if there is none. */
  waiting(): readonly ReadView[] | undefined {
    const inCore = this.member.raw.pendingReads();
    if (inCore.length + this.confirmed.length + this.early.length === 0) return undefined;
    const waitsFor = this.isEarlyAlone() ? 'commit' : 'apply';
    return [
      ...this.confirmed.map(
        ({ index, read }): ReadView => ({ call: read.call, waitsFor, index: waitsFor === 'apply' ? index : 0, confirmedBy: [] }),
      ),
      ...inCore.map(({ request, index, confirmedBy }) => viewOf(request, index, confirmedBy)),
      ...this.early.map((request) => viewOf(request, undefined, [])),
    ];
  }

  private isAlone(): boolean {
    const { raw } = this.member;
    const { conf } = this.#state;
    return raw.state === 'StateLeader' && conf.voters.length === 1 && conf.votersOutgoing.length === 0;
  }

  /** A removed leader that stays (stepDownOnRemoval is off) takes the only voter's right to answer alone for its own: it gets no reads. */
  private isStranger(): boolean {
    return this.isAlone() && this.#state.conf.voters[0] !== this.member.config.id;
  }

  private isEarlyAlone(): boolean {
    const { storage, raw } = this.member;
    return this.isAlone() && storage.term(this.#state.applied) !== raw.term;
  }
}

function viewOf({ entries }: Message, index: Index | undefined, confirmedBy: readonly NodeId[]): ReadView {
  const context = entries[0]?.data;
  return {
    call: context?.length === 4 ? callOf(context) : 0,
    waitsFor: index === undefined ? 'commit' : 'majority',
    index: index ?? 0,
    confirmedBy,
  };
}

/** A read's context: its call number, little-endian. */
function contextOf(call: number): Uint8Array {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setUint32(0, call, true);
  return bytes;
}

function callOf(context: Uint8Array): number {
  return new DataView(context.buffer, context.byteOffset).getUint32(0, true);
}
