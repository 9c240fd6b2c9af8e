/** Reads the keys of an opened store at a revision, one page at a time. */
import { latin1Text } from '#common';
import type { Revision } from '../api/requests.ts';
import type { AlarmMember, KeyValue } from '../api/responses.ts';
import { type Bytes, compareBytes } from '../bytes.ts';
import type { Change } from '../store/change.ts';
import type { Database, StoredLease } from './database.ts';
import type { Progress } from './files.ts';
import type { StoredKey } from './key-history.ts';

/** A database, the changes that the log made after it, or both. */
export interface RealStore {
  readonly database: Database | undefined;
  /** In revision order. */
  readonly changes: readonly Change[];
  readonly revision: Revision;
  /** With authentication on, the database's own revision. */
  readonly certainRevision?: Revision | undefined;
  /** Earlier revisions cannot be read. */
  readonly oldestRevision: Revision;
  /** At `revision`. */
  readonly leases: readonly StoredLease[];
  readonly alarms: readonly AlarmMember[];
}

/** The revision to show first. Replay does not check permissions, so with authentication only the database's own revisions are certain. */
export function defaultRevision({ revision, certainRevision = revision }: RealStore): Revision {
  return Math.min(revision, certainRevision);
}

export interface KeyQuery {
  /** From `oldestRevision` to `revision`. */
  readonly revision: Revision;
  readonly prefix: Bytes;
  /** The last key of the previous page. */
  readonly after?: Bytes | undefined;
  readonly limit: number;
  /** Longer values are cut. */
  readonly valueBytes: number;
}

export interface ListedKey extends KeyValue {
  /** The size of the whole value. */
  readonly valueSize: number;
}

export interface KeyPage {
  /** In key order. */
  readonly keys: readonly ListedKey[];
  /** All keys with the prefix, and those of them on earlier pages. */
  readonly count: number;
  readonly skipped: number;
}

export async function listKeys({ database, changes }: RealStore, query: KeyQuery, progress?: Progress): Promise<KeyPage> {
  const { revision, prefix, after, limit, valueBytes } = query;
  const changed = new Map<Bytes, Change>();
  for (const change of changes) if (change.main <= revision && change.kv.key.startsWith(prefix)) changed.set(change.kv.key, change);

  const first: (KeyValue | StoredKey)[] = [];
  /** Keys from here on are known not to be among the first. */
  let bound: Bytes | undefined;
  let [count, skipped] = [0, 0];
  const trim = () => {
    bound = first.sort((a, b) => compareBytes(a.key, b.key)).splice(limit)[0]?.key ?? bound;
  };
  const add = (found: KeyValue | StoredKey) => {
    count++;
    if (after !== undefined && found.key <= after) skipped++;
    else if ((bound === undefined || found.key < bound) && first.push(found) > 2 * limit) trim();
  };
  for (const { isDeletion, kv } of changed.values()) if (!isDeletion) add(kv);
  const addStored = (stored: StoredKey) => {
    if (stored.key.startsWith(prefix) && !changed.has(stored.key)) add(stored);
  };
  await database?.history.scan(revision, addStored, progress);
  trim();

  const keys: ListedKey[] = [];
  for (const found of first) {
    if ('value' in found) keys.push({ ...found, value: found.value.slice(0, valueBytes), valueSize: found.value.length });
    else if (database !== undefined) {
      const { valueOffset, ...fields } = found;
      keys.push({ ...fields, value: latin1Text(await database.file.read(valueOffset, Math.min(found.valueSize, valueBytes))) });
    }
  }
  return { keys, count, skipped };
}
