/**
 * The contents of snapshots. A program sees only a short handle, so that links stay small. The adapter keeps the entries behind each
 * handle: they rebuild the state machine, and let the referee see whole logs.
 */
import type { LogEntry, ProgramSnapshot, SavedState } from '#node';
import type { EntryId } from '#raft';
import { finish, mixText } from '#sim';

/** By handle: the entries that a snapshot covers. */
export type SnapshotContents = ReadonlyMap<string, readonly LogEntry[]>;

/** Equal entries give an equal handle on every node. Recordings hold handles, so this must never change. */
export function snapshotOf(covered: readonly LogEntry[]): ProgramSnapshot {
  const hash = covered.reduce((sum, { term, command }) => mixText(sum, `${term} ${command}`), 0);
  return { index: covered.length, term: covered.at(-1)?.term ?? 0, data: `state-${(finish(hash) >>> 0).toString(36)}` };
}

/** Returns the last entry that the snapshot covers; zeros without a snapshot. */
export function snapshotId({ snapshot }: Pick<SavedState, 'snapshot'>): EntryId {
  return { term: snapshot?.term ?? 0, index: snapshot?.index ?? 0 };
}

/** Returns the entries that the program itself still has. */
export function retainedEntries({ entries, snapshot }: SavedState): readonly LogEntry[] {
  return snapshot === undefined ? entries : entries.slice(snapshot.index);
}

/** Returns true if a whole log has an entry with this index and term. */
export function hasEntry(entries: readonly LogEntry[], { index, term }: EntryId): boolean {
  return index === 0 || entries[index - 1]?.term === term;
}
