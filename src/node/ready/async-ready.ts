/**
 * Handles a Ready with etcd's option `AsyncStorageWrites`. Read `sync-ready.ts` first.
 *
 * With this option, the core addresses its storage work as messages to two local threads. The append thread saves entries, and the apply
 * thread applies committed entries. Each such message carries the responses that must be delivered when its work is done.
 */
import { APPEND_THREAD, APPLY_THREAD, type Message, type Ready } from '#raft';
import { traceFlush } from '../trace.ts';
import type { Applier } from './applier.ts';
import type { LogWriter } from './log-writer.ts';
import type { ProcessParts, ReadyHandler, Send } from './parts.ts';
import type { Snapshots } from './snapshots.ts';

/**
 * Owns the batches that wait for the apply thread. It never blocks, so several Readys can be in progress.
 *
 * Invariant: a response is delivered only after the work that carried it has finished.
 */
export class AsyncReady implements ReadyHandler {
  readonly isBlocked = false;
  readonly #parts: ProcessParts;
  readonly #log: LogWriter;
  readonly #applier: Applier;
  readonly #snapshots: Snapshots;
  readonly #send: Send;
  private readonly batches = new Map<number, Message>();
  private nextBatchId = 1;

  constructor(parts: ProcessParts, log: LogWriter, applier: Applier, snapshots: Snapshots, send: Send) {
    this.#parts = parts;
    this.#log = log;
    this.#applier = applier;
    this.#snapshots = snapshots;
    this.#send = send;
  }

  handle(ready: Ready): void {
    // DIFFERS from etcd, which sends vote requests at once. Here they wait until the candidate's term and vote are durable. Otherwise it
    // could win, crash, forget the term, win the same term again, and create different entries with the same term and index.
    const voteRequests = ready.messages.filter(({ type }) => type === 'MsgVote');
    this.#parts.out.trace?.readys.push({
      ready,
      early: ready.messages.filter(isSentAtOnce),
      late: voteRequests,
      sendsFirst: true,
      flush: 0,
    });
    for (const message of ready.messages) {
      if (isSentAtOnce(message)) this.#send(message);
      else if (message.to === APPEND_THREAD) this.startAppend(message, voteRequests);
      else if (message.to === APPLY_THREAD) this.startApply(message);
    }
    this.#applier.confirmReads(ready.readStates);
  }

  applied(id: number): void {
    const batch = this.batches.get(id);
    if (batch === undefined) return;
    this.batches.delete(id);
    this.#applier.apply(batch.entries);
    this.deliver(batch.responses);
    this.#snapshots.maybeTake();
  }

  private startAppend({ term, vote, commit, entries, snapshot, responses }: Message, voteRequests: readonly Message[]): void {
    const hasHardState = term !== 0 || vote !== 0 || commit !== 0;
    this.#log.save(hasHardState ? { term, vote, commit } : undefined, entries, snapshot);
    const lateMessages = [...voteRequests, ...responses];
    // If no message depends on this write, a later fsync is soon enough.
    if (lateMessages.length === 0) return;
    const flushId = this.#log.flush(() => this.deliver(lateMessages));
    traceFlush(this.#parts.out.trace, flushId);
  }

  private startApply(batch: Message): void {
    const id = this.nextBatchId++;
    this.batches.set(id, batch);
    const bytes = batch.entries.reduce((sum, { data }) => sum + (data?.length ?? 0), 0);
    this.#parts.out.work.push({ thread: 'apply', id, bytes });
  }

  /** A response goes either to another node or back into this node's core, where it takes the place of `advance`. */
  private deliver(responses: readonly Message[]): void {
    const { config, raw } = this.#parts;
    for (const response of responses) {
      if (response.to !== config.id) this.#send(response);
      else {
        if (response.type === 'MsgStorageAppendResp' && response.snapshot !== undefined) this.#snapshots.install(response.snapshot);
        raw.step(response);
      }
    }
  }
}

function isSentAtOnce({ type, to }: Message): boolean {
  return type !== 'MsgVote' && to !== APPEND_THREAD && to !== APPLY_THREAD;
}
