/** The logs of traced nodes: a trace tells how long they are, and the terms of their entries follow from who wrote them. */
import type { Entry, Index, NodeId, Term } from '#raft';
import { emptyLog, entryAt, foldLog, type LogView, lastIndexOf } from '#sim';
import type { TracedMessage } from '../read/trace.ts';

/** What a log had before the trace begins is not drawn entry by entry, if it is more than this. */
const MOST_OLD = 200;
/** Entries that are made, copied or compared for one trace: its lines may claim anything. Behind that only the lengths of logs are known. */
const MOST_ENTRIES = 3_000_000;

export class TracedLogs {
  #budget: number;
  readonly #logs = new Map<NodeId, LogView>();
  /** A leader's log only grows in its term. */
  readonly #leaderLogs = new Map<Term, LogView>();

  constructor(most = MOST_ENTRIES) {
    this.#budget = most;
  }

  of(node: NodeId): LogView {
    return this.#logs.get(node) ?? emptyLog();
  }

  /** It has come to `last`. What a leader adds is of its own term. */
  noteLeader(node: NodeId, term: Term, last: Index): void {
    this.resize(node, last, term);
    this.#leaderLogs.set(term, this.of(node));
  }

  /** It has taken what the leader has sent, and come to `last`. */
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

  /** The entry at `index` is of that term. */
  noteTerm(node: NodeId, index: Index, term: Term): void {
    const log = this.of(node);
    if (entryAt(log, index)?.term !== 0 || term === 0 || this.#budget <= 0) return;
    // Before the first term there is none.
    const from = term === 1 ? log.snapshot.index + 1 : index;
    const known = Array.from({ length: index - from + 1 }, (_, i) => entryOf(from + i, entryAt(log, from + i)?.term || term));
    this.#fold(node, from, [...known, ...log.buffer.slice(index - log.snapshot.index, log.length)]);
  }

  /** So many of a node's log from `from` on, for a message. Those that the log does not have are of an unknown term. */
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
    if (last > before + MOST_OLD || last < log.snapshot.index || this.#budget <= 0)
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
    // What is not put behind the log copies it.
    this.#budget -= entries.length + (from > lastIndexOf(log) ? 0 : log.length);
    this.#logs.set(node, foldLog(log, { snapshot: log.snapshot, from, entries }));
  }
}

const entryOf = (index: Index, term: Term): Entry => ({ type: 'EntryNormal', index, term, data: undefined, typeSet: false });

function entriesOf(log: LogView, from: Index, count: number): readonly Entry[] {
  return Array.from({ length: Math.min(count, MOST_OLD) }, (_, i) => entryAt(log, from + i) ?? entryOf(from + i, 0));
}
