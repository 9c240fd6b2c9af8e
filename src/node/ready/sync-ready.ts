/**
 * The usual way to handle a Ready: save, send, apply, advance.
 *
 * Saving comes first because a reply is a promise. Suppose that a follower acknowledged an entry before the entry was on its disk, and
 * then crashed. The leader would count a copy that no longer exists, and could commit an entry that a majority does not have.
 * In the same way, a node that forgot its vote could vote twice in one term.
 */
import { type Message, type Ready, RULES } from '#raft';
import { traceFlush } from '../trace.ts';
import type { Applier } from './applier.ts';
import type { LogWriter } from './log-writer.ts';
import type { ProcessParts, ReadyHandler, Send } from './parts.ts';
import type { Snapshots } from './snapshots.ts';

/**
 * Owns the Ready that is being handled.
 *
 * Invariants:
 * - At most one Ready is in progress. While it waits for its fsync, the core still takes inputs, and keeps their results for the next Ready.
 * - Acknowledgements and votes are sent only after the entries, the term and the vote of their Ready are durable.
 */
export class SyncReady implements ReadyHandler {
  isBlocked = false;
  readonly #parts: ProcessParts;
  readonly #log: LogWriter;
  readonly #applier: Applier;
  readonly #snapshots: Snapshots;
  readonly #send: Send;

  constructor(parts: ProcessParts, log: LogWriter, applier: Applier, snapshots: Snapshots, send: Send) {
    this.#parts = parts;
    this.#log = log;
    this.#applier = applier;
    this.#snapshots = snapshots;
    this.#send = send;
  }

  handle(ready: Ready): void {
    const { rules, out } = this.#parts;
    const lateMessages = this.sendEarly(ready);

    // 1. Save the new entries and the hard state, which is the term, the vote and the commit index.
    this.#log.save(ready.hardState, ready.entries, ready.snapshot);

    // New entries, a new term or vote, and a snapshot need an fsync. A commit index does not, because the node can learn it again.
    if (!rules.mustSync(ready.mustSync, ready.snapshot !== undefined)) return this.finish(ready, lateMessages);

    // A real server would block here. In the simulation, the end of the fsync is a later event, which calls `finish`.
    this.isBlocked = true;
    const flushId = this.#log.flush(() => this.finish(ready, lateMessages), lateMessages.length);
    traceFlush(out.trace, flushId);
  }

  private finish(ready: Ready, lateMessages: readonly Message[]): void {
    this.isBlocked = false;

    // 2. Send the messages that have waited for the disk.
    for (const message of lateMessages) this.#send(message);

    // 3. Apply the leader's snapshot, if there is one, and then the committed entries.
    if (ready.snapshot !== undefined) this.#snapshots.install(ready.snapshot);
    this.#applier.apply(ready.committedEntries);
    if (this.#applier.isRemoved) return;
    this.#applier.confirmReads(ready.readStates);

    // 4. Advance: tell the core that this Ready is done.
    this.#parts.raw.advance();
    this.#snapshots.maybeTake();
  }

  /**
   * Sends the messages that need not wait for the disk, and returns the others.
   *
   * A leader can send entries while it is still saving them (section 10.2.1 of Ongaro's thesis). That is safe because it counts its own
   * copy only after `advance`. etcd's server has this optimisation, but its sample application, raftexample, does not.
   */
  private sendEarly(ready: Ready): readonly Message[] {
    const { raw, config, out } = this.#parts;
    const sendsFirst = raw.state === 'StateLeader' && !config.raftexample;
    const early: Message[] = [];
    const late: Message[] = [];
    for (const message of ready.messages) {
      if (this.maySendEarly(message, sendsFirst)) early.push(message);
      else late.push(message);
    }
    out.trace?.readys.push({ ready, early, late, sendsFirst, flush: 0 });
    for (const message of early) this.#send(message);
    return late;
  }

  private maySendEarly({ type }: Message, sendsFirst: boolean): boolean {
    // Acknowledgements and votes wait on every node, even on a leader.
    if (this.#parts.rules.waitsForDisk(type)) return false;
    // `RULES` are the correct rules. If they would have made this message wait, the scenario has broken that rule to show the harm.
    const isRuleBroken = RULES.waitsForDisk(type);
    return sendsFirst || isRuleBroken;
  }
}
