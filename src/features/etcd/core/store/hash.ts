/** HashKV: by it members find out whether they hold the same. */
import { latin1Bytes } from '#common';
import { crc32c } from '#wal';
import type { Revision } from '../api/requests.ts';
import { KEY_VALUE } from '../wire/key-value.ts';
import { encode, make } from '../wire/schema.ts';
import type { Change } from './change.ts';

export interface KvHash {
  readonly hash: number;
  readonly revision: Revision;
  /** The last compaction before it was taken. */
  readonly compacted: Revision;
}

/** Compactions whose hash is kept. */
export const REMEMBERED_HASHES = 10;

/** The name of the part of the database that is hashed. */
const BUCKET = latin1Bytes('key');
const UNDERSCORE = 0x5f;
const TOMBSTONE = 0x74;

/**
 * Of all changes up to `revision`; of those up to the compacted one only what is `needed`, unless nothing is. A deletion at the compacted revision
 * itself never counts: members of older versions do not have it any more.
 */
export function hashOf(changes: readonly Change[], revision: Revision, compacted: Revision, needed: ReadonlySet<Change>): KvHash {
  let hash = update(0, BUCKET);
  for (const change of changes) {
    if (change.main > revision) break;
    if (change.main === compacted && change.isDeletion) continue;
    if (change.main <= compacted && needed.size > 0 && !needed.has(change)) continue;
    hash = update(update(hash, recordKey(change)), recordValue(change));
  }
  return { hash, revision, compacted };
}

function update(hash: number, data: Uint8Array): number {
  return crc32c(hash, data, 0, data.length);
}

/** Both numbers of the revision, eight bytes each, and a `t` for a deletion. */
function recordKey({ main, sub, isDeletion }: Change): Uint8Array {
  const data = new Uint8Array(isDeletion ? 18 : 17);
  const view = new DataView(data.buffer);
  view.setBigUint64(0, BigInt(main));
  data[8] = UNDERSCORE;
  view.setBigUint64(9, BigInt(sub));
  if (isDeletion) data[17] = TOMBSTONE;
  return data;
}

function recordValue({ kv, isDeletion }: Change): Uint8Array {
  return encode(KEY_VALUE, isDeletion ? make(KEY_VALUE, { key: kv.key }) : kv);
}
