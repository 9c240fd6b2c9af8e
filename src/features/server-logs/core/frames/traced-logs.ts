/**
 * Reconstructs the Raft logs of traced nodes. A trace gives only their lengths, so each entry's term is inferred from the leader that
 * appended it. The term 0 means unknown.
 */
import type { Entry, Index, NodeId, Term } from '#raft';
import { emptyLog, entryAt, foldLog, type LogView, lastIndexOf } from '#sim';
import type { TracedMessage } from '../read/trace.ts';

/** The most entries that are created at once. A log that grows by more, as at the start of a trace, is shown as a snapshot. */
const MAX_NEW_ENTRIES = 200;
/**
 * The most entries that are created, copied or compared for one trace, whose lines may claim any size. After that, only the lengths of the
 * logs are tracked.
 */
const MOST_ENTRIES = 3_000_000;

export class TracedLogs {
  #budget: number;
  readonly #logs = new Map<NodeId, LogView>();
  /** The latest log of each term's leader. A leader only appends, so this log holds every entry that it sent. */
  readonly #leaderLogs = new Map<Term, LogView>();

  constructor(most = MOST_ENTRIES) {
    this.#budget = most;
  }

  of(node: NodeId): LogView {
    return this.#logs.get(node) ?? emptyLog();
  }

  /** Records that a leader's log ends at `last`. New entries get the leader's term. */
  noteLeader(node: NodeId, term: Term, last: Index): void {
    this.resize(node, last, term);
    this.#leaderLogs.set(term, this.of(node));
  }

  /** Records that a follower accepted an append or a snapshot, after which its log ends at `last`. */
  noteReceived(node: NodeId, { type, term, index, logTerm, entries }: TracedMessage, last: Index): void {
    if (type === 'MsgSnap') {
      if (last === entries) this.#logs.set(node, { ...emptyLog(), snapshot: { term: 0, index: last } });
      return;
    }
    this.noteTerm(node, index, logTerm);
    const leaders = this.#leaderLogs.get(term) ?? emptyLog();
    const log = this.of(node);
    const end = Math.min(index + entries, last);
    for (let from = index + 1; from <= end && this.#budget > 0; from++) {
      this.#budget -= 1;
      const own = entryAt(log, from);
      if (own !== undefined && own.term === entryAt(leaders, from)?.term) continue;
      if (from <= lastIndexOf(log) + 1) this.#fold(node, from, entriesOf(leaders, from, end - from + 1));
      break;
    }
  }

  /** Records the term of the entry at `index`, if it was unknown. */
  noteTerm(node: NodeId, index: Index, term: Term): void {
    const log = this.of(node);
    if (entryAt(log, index)?.term !== 0 || term === 0 || this.#budget <= 0) return;
    // No term precedes term 1, so all earlier entries have that term too.
    const from = term === 1 ? log.snapshot.index + 1 : index;
    const known = Array.from({ length: index - from + 1 }, (_, i) => entryOf(from + i, entryAt(log, from + i)?.term || term));
    this.#fold(node, from, [...known, ...log.buffer.slice(index - log.snapshot.index, log.length)]);
  }

  /** Returns up to `count` entries of the node's log, starting at `from`. Entries that the log lacks get the term 0. */
  entriesForMessage(node: NodeId, from: Index, count: number): readonly Entry[] {
    const entries = this.#budget > 0 ? entriesOf(this.of(node), from, count) : [];
    this.#budget -= entries.length;
    return entries;
  }

  /** Extends or truncates the log to `last`. Entries of unknown origin have the term 0. */
  resize(node: NodeId, last: Index, term: Term = 0): void {
    const log = this.of(node);
    const before = lastIndexOf(log);
    if (last === before) return;
    if (last > before + MAX_NEW_ENTRIES || last < log.snapshot.index || this.#budget <= 0)
      this.#logs.set(node, { ...emptyLog(), snapshot: { term: 0, index: last } });
    else if (last < before) this.#fold(node, last + 1, []);
    else
      this.#fold(
        node,
        before + 1,
        Array.from({ length: last - before }, (_, i) => entryOf(before + 1 + i, term)),
      );
  }

  #fold(node: NodeId, from: Index, entries: readonly Entry[]): void {
    const log = this.of(node);
    // Any change other than an append copies the whole log.
    this.#budget -= entries.length + (from > lastIndexOf(log) ? 0 : log.length);
    this.#logs.set(node, foldLog(log, { snapshot: log.snapshot, from, entries }));
  }
}

const entryOf = (index: Index, term: Term): Entry => ({ type: 'EntryNormal', index, term, data: undefined, typeSet: false });

function entriesOf(log: LogView, from: Index, count: number): readonly Entry[] {
  return Array.from({ length: Math.min(count, MAX_NEW_ENTRIES) }, (_, i) => entryAt(log, from + i) ?? entryOf(from + i, 0));
}
