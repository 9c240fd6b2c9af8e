/** Writes to the write-ahead log (WAL). A write reaches only the disk's cache, and becomes durable when a later flush (fsync) finishes. */
import type { Entry, HardState, Snapshot } from '#raft';
import type { NodeInput } from '../protocol.ts';
import type { ProcessParts } from './parts.ts';

/**
 * Owns the flushes that have started but not finished.
 *
 * Invariants:
 * - A flush's callback runs at most once, and only after the disk has reported success.
 * - A disk failure throws, which stops the node. Nothing is written after it.
 * - Flush ids count from 1 in each process. The disk's own ids are not used, because they differ between the main thread and a worker.
 */
export class LogWriter {
  readonly #parts: ProcessParts;
  private readonly flushes = new Map<number, { readonly diskId: number; readonly onDurable: () => void }>();
  private nextFlushId = 1;

  constructor(parts: ProcessParts) {
    this.#parts = parts;
  }

  /** Writes to the WAL, and to the copy of the log that the core reads. */
  save(hardState: HardState | undefined, entries: readonly Entry[], snapshot: Snapshot | undefined): void {
    const { journal, storage } = this.#parts;
    journal.save(hardState, entries, snapshot);
    if (snapshot !== undefined) storage.applySnapshot(snapshot);
    if (hardState !== undefined) storage.setHardState(hardState);
    if (entries.length > 0) storage.append(entries);
    this.checkDisk();
  }

  /**
   * Starts a flush, and returns its id. The simulation finds it in the node's output, and sends a `stored` input after the disk's latency.
   *
   * Pass `lateMessages` only if the flush blocks the Ready loop. It is the number of messages that wait for the flush.
   */
  flush(onDurable: () => void, lateMessages?: number): number {
    this.checkDisk();
    const { disk, out, config } = this.#parts;
    const { id: diskId, bytes } = disk.beginFlush();
    const id = this.nextFlushId++;
    this.flushes.set(id, { diskId, onDurable });
    const blocksReady = lateMessages !== undefined;
    out.work.push({ thread: 'append', id, bytes, ...(blocksReady && { ready: true }) });
    // In raftexample even a leader's messages wait, so the narration needs to know whether there are any.
    out.facts.push({ type: 'FlushStarted', id, bytes, ...(blocksReady && config.raftexample && { messages: lateMessages }) });
    return id;
  }

  /** Handles the `stored` input. Its `outcome` is set only on a faulty disk: `lied` reports success, but makes nothing durable. */
  finishFlush({ id, outcome }: NodeInput & { type: 'stored' }): void {
    const { disk, out } = this.#parts;
    const pending = this.flushes.get(id);
    if (pending === undefined) return;
    this.flushes.delete(id);
    disk.lying = outcome === 'lied';
    if (outcome === 'failed') disk.failFlush(pending.diskId);
    else disk.completeFlush(pending.diskId);
    disk.lying = false;
    this.checkDisk();
    out.facts.push({ type: 'Flushed', id });
    pending.onDurable();
  }

  private checkDisk(): void {
    const { failure } = this.#parts.disk;
    if (failure !== undefined) throw new Error(`the disk has failed: ${failure}`);
  }
}
