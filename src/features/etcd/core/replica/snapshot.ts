/** The whole state of a replica as bytes: what a snapshot carries in the place of etcd's database file. */
import { ALARMS } from '../api/requests.ts';
import type { AlarmMember } from '../api/responses.ts';
import type { Bytes } from '../bytes.ts';
import type { Change } from '../store/change.ts';
import type { KvHash } from '../store/hash.ts';
import type { Lease } from '../store/leases.ts';
import type { StoreImage } from '../store/store.ts';
import { KEY_VALUE } from '../wire/key-value.ts';
import { bool, bytes, choice, decode, encode, int, int64, many, one, own, type Schema, schema, uint64 } from '../wire/schema.ts';
import type { Member, MembersImage } from './members.ts';

interface State {
  readonly applied: number;
  readonly store: StoreImage;
  readonly leases: readonly Lease[];
  readonly alarms: readonly AlarmMember[];
  readonly members: MembersImage;
  readonly clusterVersion: Bytes;
}

/** A lease as a message; its keys in the order in which they came to it. */
interface LeaseImage {
  readonly id: bigint;
  readonly ttl: number;
  readonly keys: readonly string[];
}

const CHANGE: Schema<Change> = schema({ main: int(1), sub: int(2), isDeletion: bool(3), kv: own(4, () => KEY_VALUE) });
const HASH: Schema<KvHash> = schema({ hash: int(1), revision: int(2), compacted: int(3) });
const STORE: Schema<StoreImage> = schema({
  revision: int(1),
  compacted: int(2),
  changes: many(one(3, () => CHANGE)),
  hashes: many(one(4, () => HASH)),
});
const LEASE: Schema<LeaseImage> = schema({ id: int64(1), ttl: int(2), keys: many(bytes(3)) });
const ALARM: Schema<AlarmMember> = schema({ memberId: uint64(1), alarm: choice(2, ALARMS) });
const MEMBER: Schema<Member> = schema({
  id: uint64(1),
  node: int(2),
  peerUrls: many(bytes(3)),
  isLearner: bool(4),
  name: bytes(5),
  clientUrls: many(bytes(6)),
});
const MEMBERS: Schema<MembersImage> = schema({ members: many(one(1, () => MEMBER)), removed: many(uint64(2)), highestNode: int(3) });
const STATE: Schema<Omit<State, 'leases'> & { readonly leases: readonly LeaseImage[] }> = schema({
  applied: int(1),
  store: own(2, () => STORE),
  leases: many(one(3, () => LEASE)),
  alarms: many(one(4, () => ALARM)),
  members: own(5, () => MEMBERS),
  clusterVersion: bytes(6),
});

export function encodeState(state: State): Uint8Array {
  return encode(STATE, { ...state, leases: state.leases.map(({ id, ttl, keys }) => ({ id, ttl, keys: [...keys].sort() })) });
}

/** Undefined if the bytes hold no such state. */
export function decodeState(data: Uint8Array): State | undefined {
  const state = decode(STATE, data);
  return state && { ...state, leases: state.leases.map(({ id, ttl, keys }) => ({ id, ttl, keys: new Set(keys) })) };
}
