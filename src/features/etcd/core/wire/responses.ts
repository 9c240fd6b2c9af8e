/** Responses as etcd's rpc.proto has them: for their bytes, and for JSON. */
import type { HashKvResponse, LeaderKey, LeaseTimeToLiveResponse, MembersResponse, StatusResponse } from '../api/calls.ts';
import { ALARMS, type LeaseId } from '../api/requests.ts';
import type {
  AlarmMember,
  AlarmResponse,
  DeleteRangeResponse,
  HeaderResponse,
  KeyValue,
  LeaseGrantResponse,
  PutResponse,
  RangeResponse,
  ResponseHeader,
  ResponseOp,
  TxnResponse,
} from '../api/responses.ts';
import type { Bytes } from '../bytes.ts';
import type { Member } from '../replica/members.ts';
import type { WatchEvent } from '../server/watches.ts';
import { KEY_VALUE } from './key-value.ts';
import { LEADER_KEY } from './requests.ts';
import { bool, bytes, choice, int, int64, many, one, own, type Schema, schema, small, text, uint64 } from './schema.ts';

const HEADER: Schema<ResponseHeader> = schema({ clusterId: uint64(1), memberId: uint64(2), revision: int(3), raftTerm: int(4) });

export const HEADER_RESPONSE: Schema<HeaderResponse> = schema({ header: own(1, () => HEADER) });

export const RANGE_RESPONSE: Schema<RangeResponse> = schema({
  header: own(1, () => HEADER),
  kvs: many(one(2, () => KEY_VALUE)),
  more: bool(3),
  count: int(4),
});

export const PUT_RESPONSE: Schema<PutResponse> = schema({ header: own(1, () => HEADER), prevKv: one(2, () => KEY_VALUE) });

export const DELETE_RANGE_RESPONSE: Schema<DeleteRangeResponse> = schema({
  header: own(1, () => HEADER),
  deleted: int(2),
  prevKvs: many(one(3, () => KEY_VALUE)),
});

const RESPONSE_OP: Schema<ResponseOp> = schema(
  {
    range: one(1, () => RANGE_RESPONSE, 'response_range'),
    put: one(2, () => PUT_RESPONSE, 'response_put'),
    deleteRange: one(3, () => DELETE_RANGE_RESPONSE, 'response_delete_range'),
    txn: one(4, () => TXN_RESPONSE, 'response_txn'),
  },
  'Response',
);

export const TXN_RESPONSE: Schema<TxnResponse> = schema({
  header: own(1, () => HEADER),
  succeeded: bool(2),
  responses: many(one(3, () => RESPONSE_OP)),
});

export const EVENT: Schema<WatchEvent> = schema({
  type: choice(1, ['PUT', 'DELETE']),
  kv: own(2, () => KEY_VALUE),
  prevKv: one(3, () => KEY_VALUE),
});

const ALARM_MEMBER: Schema<AlarmMember> = schema({ memberId: uint64(1, 'memberID'), alarm: choice(2, ALARMS) });

export const ALARM_RESPONSE: Schema<AlarmResponse> = schema({ header: own(1, () => HEADER), alarms: many(one(2, () => ALARM_MEMBER)) });

/** A member as clients see it. */
export type MemberView = Omit<Member, 'node'>;

const MEMBER: Schema<MemberView> = schema({
  id: uint64(1, 'ID'),
  name: text(2),
  peerUrls: many(text(3, 'peerURLs')),
  clientUrls: many(text(4, 'clientURLs')),
  isLearner: bool(5, 'isLearner'),
});

interface MemberAddView extends HeaderResponse {
  readonly member: MemberView;
  readonly members: readonly MemberView[];
}

export const MEMBER_ADD_RESPONSE: Schema<MemberAddView> = schema({
  header: own(1, () => HEADER),
  member: own(2, () => MEMBER),
  members: many(one(3, () => MEMBER)),
});

export const MEMBERS_RESPONSE: Schema<Omit<MembersResponse, 'members'> & { readonly members: readonly MemberView[] }> = schema({
  header: own(1, () => HEADER),
  members: many(one(2, () => MEMBER)),
});

export const STATUS_RESPONSE: Schema<StatusResponse> = schema({
  header: own(1, () => HEADER),
  version: text(2),
  dbSize: int(3, 'dbSize'),
  leader: uint64(4),
  raftIndex: int(5, 'raftIndex'),
  raftTerm: int(6, 'raftTerm'),
  raftAppliedIndex: int(7, 'raftAppliedIndex'),
  errors: many<Bytes>(text(8)),
  dbSizeInUse: int(9, 'dbSizeInUse'),
  isLearner: bool(10, 'isLearner'),
  storageVersion: text(11, 'storageVersion'),
  dbSizeQuota: int(12, 'dbSizeQuota'),
});

export const HASH_KV_RESPONSE: Schema<HashKvResponse> = schema({
  header: own(1, () => HEADER),
  hash: small(2),
  compactRevision: int(3),
  hashRevision: int(4),
});

export const LEASE_GRANT_RESPONSE: Schema<LeaseGrantResponse> = schema({
  header: own(1, () => HEADER),
  id: int64(2, 'ID'),
  ttl: int(3, 'TTL'),
});

const LEASE: Schema<{ readonly id: LeaseId }> = schema({ id: int64(1, 'ID') });
export const LEASES_RESPONSE: Schema<HeaderResponse & { readonly leases: readonly { readonly id: LeaseId }[] }> = schema({
  header: own(1, () => HEADER),
  leases: many(one(2, () => LEASE)),
});

export const LEASE_TIME_TO_LIVE_RESPONSE: Schema<LeaseTimeToLiveResponse> = schema({
  header: own(1, () => HEADER),
  id: int64(2, 'ID'),
  ttl: int(3, 'TTL'),
  grantedTtl: int(4, 'grantedTTL'),
  keys: many(bytes(5)),
});

export const LOCK_RESPONSE: Schema<HeaderResponse & { readonly key: Bytes }> = schema({ header: own(1, () => HEADER), key: bytes(2) });
export const CAMPAIGN_RESPONSE: Schema<HeaderResponse & { readonly leader: LeaderKey }> = schema({
  header: own(1, () => HEADER),
  leader: own(2, () => LEADER_KEY),
});
export const LEADER_RESPONSE: Schema<HeaderResponse & { readonly kv: KeyValue }> = schema({
  header: own(1, () => HEADER),
  kv: own(2, () => KEY_VALUE),
});

/** A watch's answer as a message; its header is the member's, with the answer's own revision. */
interface WatchMessage extends HeaderResponse {
  readonly watchId: number;
  readonly created: boolean;
  readonly canceled: boolean;
  readonly compactRevision: number;
  readonly cancelReason: Bytes;
  readonly events: readonly WatchEvent[];
}

export const WATCH_MESSAGE: Schema<WatchMessage> = schema({
  header: own(1, () => HEADER),
  watchId: int(2),
  created: bool(3),
  canceled: bool(4),
  compactRevision: int(5),
  cancelReason: text(6),
  events: many(one(11, () => EVENT)),
});
