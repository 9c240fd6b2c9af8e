/** The store of one member as a picture: keys down, revisions to the right. */
import type { EntryId } from '#raft';
import type { NodeView } from '#sim';
import { type Change, textOfBytes } from '../core/index.ts';
import type { Write } from './cluster-history.ts';

/** More are not drawn at once: older revisions and further keys are counted. */
export const MOST = { columns: 60, rows: 40 } as const;

interface StoreColumn {
  readonly revision: number;
  /** The entry that made it; undefined: none that is known, as for the first revision. */
  readonly entry: EntryId | undefined;
  /** Reads of it are refused. */
  readonly isCompacted: boolean;
}

/** `alive`: the key has the value of an earlier revision. */
export interface StoreCell {
  readonly kind: 'none' | 'alive' | 'put' | 'deleted';
  readonly value: string;
  /** Forgotten by a compaction. */
  readonly isGone: boolean;
}

interface StoreRow {
  readonly key: string;
  /** One for each column. */
  readonly cells: readonly StoreCell[];
}

export interface StoreScene {
  readonly columns: readonly StoreColumn[];
  readonly rows: readonly StoreRow[];
  readonly moreKeys: number;
  readonly olderRevisions: number;
}

const NONE: StoreCell = { kind: 'none', value: '', isGone: false };
const ALIVE: StoreCell = { kind: 'alive', value: '', isGone: false };

export function storeScene(
  writes: readonly Write[],
  { revision, compacted }: Pick<NonNullable<NodeView['server']>, 'revision' | 'compacted'>,
): StoreScene {
  const first = Math.max(1, revision - MOST.columns + 1);
  const made = new Map<number, EntryId | undefined>();
  const byKey = new Map<string, Change[]>();
  for (const { entry, changes } of writes) {
    for (const change of changes) {
      if (change.main > revision) break;
      made.set(change.main, entry);
      const key = textOfBytes(change.kv.key);
      const known = byKey.get(key);
      if (known === undefined) byKey.set(key, [change]);
      else known.push(change);
    }
  }
  const seen = [...byKey].filter(([, changes]) => changes.some(({ main }) => main >= first) || changes.at(-1)?.isDeletion === false);
  const columns = Array.from({ length: revision - first + 1 }, (_, i) => ({
    revision: first + i,
    entry: made.get(first + i),
    isCompacted: first + i < compacted,
  }));
  const rows = seen
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .slice(0, MOST.rows)
    .map(([key, changes]) => ({ key, cells: cellsOf(changes, columns, compacted) }));
  return { columns, rows, moreKeys: seen.length - rows.length, olderRevisions: first - 1 };
}

function cellsOf(changes: readonly Change[], columns: readonly StoreColumn[], compacted: number): readonly StoreCell[] {
  // What a read at the revision of the compaction still needs is kept.
  const kept = changes.findLast(({ main }) => main <= compacted);
  const [from] = columns;
  let isAlive = changes.findLast(({ main }) => main < (from?.revision ?? 0))?.isDeletion === false;
  return columns.map(({ revision }) => {
    // A txn may change a key once.
    const change = changes.find(({ main }) => main === revision);
    if (change === undefined) return isAlive ? ALIVE : NONE;
    isAlive = !change.isDeletion;
    const isGone = revision <= compacted && (change !== kept || change.isDeletion);
    return { kind: isAlive ? 'put' : 'deleted', value: textOfBytes(change.kv.value), isGone };
  });
}

/** What a read at that revision gives: keys and values, in their order. */
export function readAt(writes: readonly Write[], revision: number): readonly (readonly [string, string])[] {
  const table = new Map<string, string>();
  for (const { changes } of writes) {
    for (const { main, isDeletion, kv } of changes) {
      if (main > revision) return sorted(table);
      if (isDeletion) table.delete(textOfBytes(kv.key));
      else table.set(textOfBytes(kv.key), textOfBytes(kv.value));
    }
  }
  return sorted(table);
}

function sorted(table: ReadonlyMap<string, string>): readonly (readonly [string, string])[] {
  return [...table].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Characters of a key or a value that one line has room for. */
const MOST_SHOWN = 80;

export function clipped(text: string, length = MOST_SHOWN): string {
  return text.length > length ? `${text.slice(0, length - 1)}…` : text;
}

/** Characters of a value that a cell of the revisions table shows. */
const CELL_LENGTH = 12;

/** Returns a value as its cell shows it. A value longer than a line is only an ellipsis, so that more revisions fit. */
export function cellLabel(value: string): string {
  if (value === '') return '""';
  if (value.length <= CELL_LENGTH) return value;
  return value.length > MOST_SHOWN ? '…' : `${value.slice(0, CELL_LENGTH - 1)}…`;
}

/** Milliseconds until a lease ends, `passed` of them after the server has told of it; undefined: nobody counts here. */
export function leftOf(end: number | undefined, clock: number, passed: number): number | undefined {
  return end === undefined ? undefined : Math.max(0, end - clock - passed);
}

/** `24 KiB`. */
export function bytesText(bytes: number): string {
  let value = bytes;
  for (const unit of ['B', 'KiB', 'MiB']) {
    if (value < 1_024) return `${value < 10 ? Math.round(value * 10) / 10 : Math.round(value)} ${unit}`;
    value /= 1_024;
  }
  return `${Math.round(value * 10) / 10} GiB`;
}
