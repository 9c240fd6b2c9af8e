/** etcd's database: `member/snap/db`, or the file that `etcdctl snapshot save` writes, which is the same with a SHA-256 checksum appended. */

import { sha256 } from '@noble/hashes/sha2.js';
import { latin1Text } from '#common';
import { ALARMS, type LeaseId, type MemberId, type Revision } from '../api/requests.ts';
import type { AlarmMember } from '../api/responses.ts';
import type { Bytes } from '../bytes.ts';
import { decodeContext, type MemberContext } from '../replica/members.ts';
import { choice, decode, int, int64, type Schema, schema, uint64 } from '../wire/schema.ts';
import { BoltFile, type Item, viewOf } from './bbolt.ts';
import { FileError, type Progress, type ReadableFile } from './files.ts';
import { KeyHistory } from './key-history.ts';

export interface StoredLease {
  readonly id: LeaseId;
  /** Seconds, as granted. */
  readonly ttl: number;
}

export interface Database {
  readonly file: ReadableFile;
  /** The file ends with a checksum, which was verified. */
  readonly isSnapshot: boolean;
  readonly hasDamagedMeta: boolean;
  /** The last log entry that the file contains. */
  readonly consistentIndex: number;
  /** The term of that entry; etcd stores it from 3.5 on. */
  readonly term: number | undefined;
  readonly revision: Revision;
  /** -1 before the first compaction. */
  readonly compacted: Revision;
  readonly leases: readonly StoredLease[];
  readonly alarms: readonly AlarmMember[];
  readonly members: readonly MemberContext[];
  readonly removedMembers: readonly MemberId[];
  readonly clusterVersion: Bytes;
  readonly isAuthEnabled: boolean;
  readonly history: KeyHistory;
}

const CHECKSUM_BYTES = 32;
/** etcd recognises the checksum by the remainder of the file size. */
const SECTOR = 512;
const PIECE = 524_288;

/** Items of the `meta` bucket that start with a big-endian number. */
const META_NUMBERS = ['consistent_index', 'term', 'finishedCompactRev', 'scheduledCompactRev'];
const LEASE: Schema<StoredLease> = schema({ id: int64(1), ttl: int(2) });
const ALARM: Schema<AlarmMember> = schema({ memberId: uint64(1), alarm: choice(2, ALARMS) });

/** Reads and checks the whole file. Throws a FileError if it is damaged. */
export async function openDatabase(file: ReadableFile, progress?: Progress): Promise<Database> {
  const bolt = await BoltFile.open(file);
  const isSnapshot = file.size % SECTOR === CHECKSUM_BYTES;
  if (!isSnapshot && file.size % SECTOR !== 0) throw new FileError('truncated', file.name, file.size);
  const [keys, metaBucket] = [await bolt.bucket('key'), await bolt.bucket('meta')];
  if (keys === undefined || metaBucket === undefined) throw new FileError('not-etcd', file.name);
  /** Parses every item of a small bucket; `parse` returns undefined for an invalid one. */
  const readAll = async <T>(name: Bytes, parse: (item: Item) => T | undefined): Promise<T[]> => {
    const leaves: T[][] = [];
    await (await bolt.bucket(name))?.scan((items, leaf) => {
      leaves[leaf] = items.map((item) => {
        const parsed = parse(item);
        if (parsed === undefined) throw new FileError('damaged', file.name, item.offset);
        return parsed;
      });
    });
    return leaves.flat();
  };
  const readMap = async (name: Bytes) => new Map(await readAll(name, ({ key, value }) => [latin1Text(key), latin1Text(value)] as const));
  const meta = new Map(await readAll('meta', metaNumber));
  const passes = isSnapshot ? 2 : 1;
  const pass = (number: number) => (done: number, total: number) => progress?.(number + done / total, passes);
  const history = await KeyHistory.index(file.name, keys, pass(0));
  if (isSnapshot) await verifyChecksum(file, pass(1));
  // etcd completes an interrupted compaction when it starts.
  const compacted = Math.max(meta.get('finishedCompactRev') ?? -1, meta.get('scheduledCompactRev') ?? -1);
  return {
    file,
    isSnapshot,
    hasDamagedMeta: bolt.hasDamagedMeta,
    consistentIndex: meta.get('consistent_index') ?? 0,
    term: meta.get('term') || undefined,
    revision: Math.max(1, history.lastRevision, compacted),
    compacted,
    leases: await readAll('lease', ({ value }) => decode(LEASE, value)),
    alarms: await readAll('alarm', ({ key }) => decode(ALARM, key)),
    members: await readAll('members', ({ value }) => decodeContext(value)),
    removedMembers: await readAll('members_removed', ({ key }) => memberIdOf(latin1Text(key))),
    clusterVersion: (await readMap('cluster')).get('clusterVersion') ?? '',
    isAuthEnabled: (await readMap('auth')).get('authEnabled') === '\x01',
    history,
  };
}

/** Parses the items of the `meta` bucket that are numbers; others count as 0. */
function metaNumber({ key, value }: Item): readonly [Bytes, number] | undefined {
  const name = latin1Text(key);
  if (!META_NUMBERS.includes(name)) return [name, 0];
  if (value.length < 8) return undefined;
  const number = Number(viewOf(value).getBigInt64(0));
  return Number.isSafeInteger(number) ? [name, number] : undefined;
}

function memberIdOf(hex: string): MemberId | undefined {
  return /^[0-9a-f]{1,16}$/.test(hex) ? BigInt(`0x${hex}`) : undefined;
}

async function verifyChecksum(file: ReadableFile, progress: Progress): Promise<void> {
  const end = file.size - CHECKSUM_BYTES;
  const hash = sha256.create();
  for (let offset = 0; offset < end; offset += PIECE) {
    await progress(offset, end);
    hash.update(await file.read(offset, Math.min(PIECE, end - offset)));
  }
  if (latin1Text(hash.digest()) !== latin1Text(await file.read(end, CHECKSUM_BYTES))) throw new FileError('bad-checksum', file.name);
}
