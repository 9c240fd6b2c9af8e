/** All calls that a client can make to a member, but for watches (server/watches.ts). */
import type { Bytes } from '../bytes.ts';
import type { Member } from '../replica/members.ts';
import type { EtcdError } from './errors.ts';
import type {
  AlarmRequest,
  CompactionRequest,
  DeleteRangeRequest,
  LeaseGrantRequest,
  LeaseId,
  LeaseRevokeRequest,
  MemberId,
  PutRequest,
  RangeRequest,
  Revision,
  TxnRequest,
} from './requests.ts';
import type {
  AlarmResponse,
  DeleteRangeResponse,
  HeaderResponse,
  KeyValue,
  LeaseGrantResponse,
  PutResponse,
  RangeResponse,
  ResponseHeader,
  TxnResponse,
} from './responses.ts';

/** `ttl`: seconds left; 0: there is no such lease. */
interface LeaseKeepAliveResponse extends HeaderResponse {
  readonly id: LeaseId;
  readonly ttl: number;
}

/** `ttl`: seconds left; -1: there is no such lease. */
export interface LeaseTimeToLiveResponse extends HeaderResponse {
  readonly id: LeaseId;
  readonly ttl: number;
  readonly grantedTtl: number;
  readonly keys: readonly Bytes[];
}

interface LeaseLeasesResponse extends HeaderResponse {
  readonly leases: readonly LeaseId[];
}

export interface HashKvResponse extends HeaderResponse {
  readonly hash: number;
  readonly compactRevision: Revision;
  readonly hashRevision: Revision;
}

export interface StatusResponse extends HeaderResponse {
  readonly version: string;
  /** Bytes of the database file; how many of them hold something; how many there may be. */
  readonly dbSize: number;
  readonly dbSizeInUse: number;
  readonly dbSizeQuota: number;
  readonly leader: MemberId;
  readonly raftIndex: number;
  readonly raftTerm: number;
  readonly raftAppliedIndex: number;
  readonly errors: readonly string[];
  readonly isLearner: boolean;
  readonly storageVersion: string;
}

export interface MembersResponse extends HeaderResponse {
  readonly members: readonly Member[];
}

/** Who leads an election, by the key that made it so. */
export interface LeaderKey {
  readonly name: Bytes;
  readonly key: Bytes;
  readonly revision: Revision;
  readonly lease: LeaseId;
}

export interface PageRequest {
  readonly port: 'client' | 'peer';
  readonly method: string;
  /** The path and the query. */
  readonly url: string;
}

export interface PageResponse {
  readonly status: number;
  readonly body: string;
}

/** Each call: what is asked, what is answered. */
export interface Calls {
  range: [RangeRequest, RangeResponse];
  put: [PutRequest, PutResponse];
  deleteRange: [DeleteRangeRequest, DeleteRangeResponse];
  txn: [TxnRequest, TxnResponse];
  compaction: [CompactionRequest, HeaderResponse];
  leaseGrant: [LeaseGrantRequest, LeaseGrantResponse];
  leaseRevoke: [LeaseRevokeRequest, HeaderResponse];
  leaseKeepAlive: [{ readonly id: LeaseId }, LeaseKeepAliveResponse];
  leaseTimeToLive: [{ readonly id: LeaseId; readonly keys: boolean }, LeaseTimeToLiveResponse];
  leaseLeases: [object, LeaseLeasesResponse];
  alarm: [AlarmRequest, AlarmResponse];
  hashKv: [{ readonly revision: Revision }, HashKvResponse];
  status: [object, StatusResponse];
  // These answers have no header.
  snapshot: [object, { readonly file: Bytes }];
  /** An HTTP request outside the gRPC gateway. */
  page: [PageRequest, PageResponse];
  defragment: [object, object];
  moveLeader: [{ readonly target: MemberId }, object];
  memberList: [{ readonly linearizable: boolean }, MembersResponse];
  memberAdd: [{ readonly peerUrls: readonly Bytes[]; readonly isLearner: boolean }, MembersResponse & { readonly member: Member }];
  memberRemove: [{ readonly id: MemberId }, MembersResponse];
  memberUpdate: [{ readonly id: MemberId; readonly peerUrls: readonly Bytes[] }, MembersResponse];
  memberPromote: [{ readonly id: MemberId }, MembersResponse];
  lock: [{ readonly name: Bytes; readonly lease: LeaseId }, HeaderResponse & { readonly key: Bytes }];
  unlock: [{ readonly key: Bytes }, HeaderResponse];
  campaign: [{ readonly name: Bytes; readonly lease: LeaseId; readonly value: Bytes }, HeaderResponse & { readonly leader: LeaderKey }];
  proclaim: [{ readonly leader: LeaderKey; readonly value: Bytes }, HeaderResponse];
  leader: [{ readonly name: Bytes }, { readonly header: ResponseHeader; readonly kv: KeyValue }];
  resign: [{ readonly leader: LeaderKey }, HeaderResponse];
}

export type CallType = keyof Calls;
export type Call<T extends CallType = CallType> = { readonly [K in T]: { readonly type: K; readonly request: Calls[K][0] } }[T];
export type Answer<T extends CallType = CallType> = Calls[T][1] | EtcdError;
