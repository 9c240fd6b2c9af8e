/** Follows the entries of requests through the logs, until each is committed or gone. */
import { entryAt, type Frame, lastIndexOf } from '#sim';
import type { Commits } from './commits.ts';
import { type EntryContent, hasEntry, hasWon, isLeader, isSameEntry, type NodeChange } from './node-change.ts';
import type { EntryRecord, RequestRecord } from './request-record.ts';

/**
 * Invariants:
 * - `#watched` holds the entries that still exist and are either uncommitted or missed by a leader.
 * - `#unstored` is true if one of them exists only in a message.
 */
export class RequestEntries {
  readonly #commits: Commits;
  readonly #onGone: (request: RequestRecord) => void;
  readonly #watched = new Map<EntryRecord, RequestRecord>();
  #unstored = false;

  constructor(commits: Commits, onGone: (request: RequestRecord) => void) {
    this.#commits = commits;
    this.#onGone = onGone;
  }

  append(request: RequestRecord, { index, term, data }: EntryContent, { frame, after }: NodeChange): void {
    const entry: EntryRecord = { index, term, data, appended: { frame: frame.number, node: after.id } };
    // A stale leader can append an entry where its successor has already committed another.
    if (this.#commits.conflictsWith(entry)) entry.superseded = { frame: frame.number };
    request.entries.push(entry);
    this.#watched.set(entry, request);
  }

  /** Marks the entries that a leader commits in this event, and those that conflict with them. */
  commit({ frame, before, after }: NodeChange): void {
    const commitsAsLeader = after.commit > before.commit && (isLeader(after) || (isLeader(before) && before.term === after.term));
    for (const [entry, request] of this.#watched) {
      if (entry.committed !== undefined) continue;
      if (commitsAsLeader && entry.index <= after.commit && (hasEntry(after, entry) || hasEntry(before, entry))) {
        entry.committed = { frame: frame.number, node: after.id };
        request.committed ??= entry.committed;
        request.committedInTerm ??= after.term;
        this.#watched.delete(entry);
      } else if (this.#commits.conflictsWith(entry)) entry.superseded ??= { frame: frame.number };
    }
  }

  /** Marks the committed requests that a new leader lacks. Without a violation there are none. */
  findMissed(change: NodeChange, requests: readonly RequestRecord[]): void {
    const { frame, after } = change;
    if (frame.violations.length === 0 || !hasWon(change)) return;
    for (const request of requests) {
      const entry = request.entries.find(({ committed }) => committed !== undefined);
      if (entry === undefined || request.missed !== undefined || after.term <= (request.committedInTerm ?? 0)) continue;
      if (entry.index <= after.log.snapshot.index || hasEntry(after, entry)) continue;
      request.missed = { frame: frame.number, node: after.id };
      this.#watched.set(entry, request);
    }
  }

  /** Marks the entries whose last copy has disappeared in this event. */
  findGone(frame: Frame, change: NodeChange | undefined): void {
    const hasShrunk = change !== undefined && hasLostEntries(change);
    if (!hasShrunk && !this.#unstored) return;
    this.#unstored = false;
    for (const [entry, request] of this.#watched) {
      // A snapshot that covers a missed entry may well contain it.
      if (entry.committed !== undefined && frame.nodes.some(({ log }) => log.snapshot.index >= entry.index)) continue;
      if (hasShrunk && request.missed !== undefined && hasEntry(change.before, entry) && !hasEntry(change.after, entry))
        request.overwritten ??= { frame: frame.number, node: change.after.id };
      if (frame.nodes.some((node) => hasEntry(node, entry))) continue;
      if (isInFlight(frame, entry)) {
        this.#unstored = true;
        continue;
      }
      entry.gone = { frame: frame.number };
      this.#watched.delete(entry);
      this.#onGone(request);
    }
  }
}

function hasLostEntries({ before, after }: NodeChange): boolean {
  const last = before.log === after.log ? undefined : entryAt(before.log, lastIndexOf(before.log));
  return last !== undefined && !hasEntry(after, last);
}

function isInFlight({ flights }: Frame, entry: EntryContent): boolean {
  return flights.some(({ status, message }) => status !== 'lost' && message.entries.some((each) => isSameEntry(each, entry)));
}
