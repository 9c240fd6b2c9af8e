/**
 * The pending reads of one node. The leader confirms each read with ReadIndex, and the node answers once it has applied that index. A read
 * thus sees every write that completed before it was requested (thesis 6.4).
 */

import type { ConfState, Index, Message, NodeId, ReadState } from '#raft';
import type { Outbox } from './outbox.ts';
import type { ClientRequest, ReadView } from './protocol.ts';
import type { ProcessParts } from './ready/parts.ts';
import type { StateMachine } from './state-machine.ts';

interface AppliedState {
  /** The index of the last applied entry. */
  readonly applied: Index;
  readonly conf: ConfState;
}

interface PendingRead {
  readonly call: number;
  readonly key: string;
  /** The version of the region's key range that the client knows, if regions have epochs. */
  readonly version: number | undefined;
}

export class Reads {
  private readonly member: ProcessParts;
  readonly #state: AppliedState;
  /** The reads that the leader has not confirmed yet, by call number. */
  private readonly asked = new Map<number, PendingRead>();
  /** The confirmed reads that wait for the state machine to catch up. */
  private confirmed: { readonly index: Index; readonly read: PendingRead }[] = [];
  /** Forwarded reads that a sole voter holds back until it has applied an entry of its own term. */
  private readonly early: Message[] = [];

  constructor(member: ProcessParts, state: AppliedState) {
    this.member = member;
    this.#state = state;
  }

  /** Starts a read. Returns false if the node knows no leader that could confirm it. */
  ask(call: number, key: string, version?: number): boolean {
    const { raw } = this.member;
    if (raw.lead === 0 || this.isStranger()) return false;
    this.asked.set(call, { call, key, version });
    raw.readIndex(contextOf(call));
    return true;
  }

  /** Handles a read that another node has forwarded to this one. */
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
   * Answers the confirmed reads whose index has been applied. Whatever advances the applied index must call it.
   *
   * A sole voter's reads wait until it has applied an entry of its own term, and then report the applied index. The core alone would be
   * safe, because it waits until that entry is committed. But stored runs depend on this timing and on that index.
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

  /** Returns the reads that wait at this node, or undefined if there are none. */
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

  /** Returns whether this node leads a configuration with a single voter. */
  private isAlone(): boolean {
    const { raw } = this.member;
    const { conf } = this.#state;
    return raw.state === 'StateLeader' && conf.voters.length === 1 && conf.votersOutgoing.length === 0;
  }

  /**
   * Returns whether this node is a removed leader that stays (stepDownOnRemoval is off) while one voter remains. It takes no reads,
   * although the core could confirm them with that voter, because stored runs depend on the refusal.
   */
  private isStranger(): boolean {
    return this.isAlone() && this.#state.conf.voters[0] !== this.member.config.id;
  }

  /** Returns whether this node leads a single voter, and has not yet applied an entry of its own term. */
  private isEarlyAlone(): boolean {
    const { storage, raw } = this.member;
    return this.isAlone() && storage.term(this.#state.applied) !== raw.term;
  }
}

/** Answers a read with whatever the state machine holds after entry `applied`. Nobody confirms that this is the newest value. */
export function serveLocalRead(out: Outbox, machine: StateMachine, { call, op, version }: ClientRequest, applied: Index): void {
  const refusal = machine.readRefusal?.(op.key, version);
  if (refusal === undefined) out.facts.push({ type: 'LocalReadServed', call, index: applied });
  out.answers.push({ call, result: refusal ?? { ok: true, value: machine.get(op.key), index: applied } });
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

/** Encodes a call number as a read's context, in four little-endian bytes. */
function contextOf(call: number): Uint8Array {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setUint32(0, call, true);
  return bytes;
}

function callOf(context: Uint8Array): number {
  return new DataView(context.buffer, context.byteOffset).getUint32(0, true);
}
