/**
 * What all members have alike: the same entries give the same state, the same answers and the same bytes.
 *
 * Nothing here knows who leads or what time it is: leases end, and alarms are raised, by entries that a member has proposed.
 */
import type { ConfChangeV2, Index } from '#raft';
import { ERRORS, type EtcdError, isError } from '../api/errors.ts';
import type { CompactionRequest, LeaseGrantRequest, LeaseRevokeRequest, RangeRequest, TxnRequest } from '../api/requests.ts';
import {
  type AlarmResponse,
  type DeleteRangeResponse,
  type HeaderResponse,
  headerOf,
  type LeaseGrantResponse,
  type PutResponse,
  type RangeResponse,
  type TxnResponse,
} from '../api/responses.ts';
import { type Bytes, compareBytes } from '../bytes.ts';
import type { Change } from '../store/change.ts';
import { KeySpace } from '../store/key-space.ts';
import { Leases } from '../store/leases.ts';
import { refusePut, runDelete, runPut, runRange } from '../store/operations.ts';
import { Store } from '../store/store.ts';
import { runTxn } from '../store/txn.ts';
import { decodeEntry, type EntryRequest } from '../wire/entry.ts';
import { Alarms } from './alarms.ts';
import { costOf } from './cost.ts';
import { Members } from './members.ts';
import { decodeState, encodeState } from './snapshot.ts';

/** What an entry can be answered with. */
type EntryResponse = RangeResponse | PutResponse | DeleteRangeResponse | TxnResponse | HeaderResponse | LeaseGrantResponse | AlarmResponse;

export interface Applied {
  /** By which the member that proposed the entry knows it again. */
  readonly id: bigint;
  readonly request: EntryRequest;
  readonly answer: EntryResponse | EtcdError;
  /** Made by it, in their order: what watches see. */
  readonly changes: readonly Change[];
}

interface ReplicaOptions {
  /** Seconds: half as much again as the election timeout, rounded up. */
  readonly shortestTtl: number;
}

export class Replica {
  readonly store = new Store();
  readonly leases: Leases;
  readonly alarms = new Alarms();
  readonly members = new Members();
  /** Empty until the first leader has set it. */
  clusterVersion: Bytes = '';
  /** etcd's consistent index: the last entry that the state has in it. */
  applied: Index = 0;
  private readonly space: KeySpace;

  constructor({ shortestTtl }: ReplicaOptions) {
    this.leases = new Leases(shortestTtl);
    this.space = new KeySpace(this.store, this.leases);
  }

  /** Undefined: the entry holds no request, or the state has it already. */
  apply(data: Uint8Array | undefined, index: Index): Applied | undefined {
    if (index <= this.applied) return undefined;
    this.applied = index;
    const content = data === undefined || data.length === 0 ? undefined : decodeEntry(data);
    if (content === undefined) return undefined;
    const answer = this.refusedByAlarm(content) ?? this.run(content);
    return { id: content.header.id, request: content, answer, changes: this.store.commit() };
  }

  /** Gives why the change is not carried out. */
  applyConfChange(change: ConfChangeV2, index: Index): EtcdError | undefined {
    if (index <= this.applied) return undefined;
    this.applied = index;
    return this.members.apply(change);
  }

  /** A read of the state as it is now. */
  readRange(request: RangeRequest): RangeResponse | EtcdError {
    return this.store.refusal(request.revision) ?? runRange(this.store, request);
  }

  /** A txn of ranges alone. */
  readTxn(request: TxnRequest): TxnResponse | EtcdError {
    return runTxn(this.space, request);
  }

  private refusedByAlarm(request: EntryRequest): EtcdError | undefined {
    if (request.alarm !== undefined) return undefined;
    if (this.alarms.has('CORRUPT')) return ERRORS.corrupt;
    return this.alarms.has('NOSPACE') && costOf(request) > 0 ? ERRORS.noSpace : undefined;
  }

  private run(request: EntryRequest): EntryResponse | EtcdError {
    const { store, space } = this;
    const { range, put, deleteRange, txn, compaction, leaseGrant, leaseRevoke, alarm, clusterMemberAttrSet, clusterVersionSet } = request;
    if (put) return refusePut(space, put, false) ?? runPut(space, put);
    if (txn) return runTxn(space, txn);
    if (deleteRange) return runDelete(space, deleteRange);
    if (range) return this.readRange(range);
    if (compaction) return this.compact(compaction);
    if (leaseGrant) return this.grant(leaseGrant);
    if (leaseRevoke) return this.revoke(leaseRevoke);
    if (alarm) return { header: headerOf(store.revision), alarms: this.alarms.apply(alarm) };
    if (clusterMemberAttrSet) this.members.introduce(clusterMemberAttrSet.memberId, clusterMemberAttrSet.attributes);
    if (clusterVersionSet) this.clusterVersion = clusterVersionSet.version;
    return { header: headerOf(store.revision) };
  }

  private compact({ revision }: CompactionRequest): HeaderResponse | EtcdError {
    return this.store.compact(revision) ?? { header: headerOf(this.store.revision) };
  }

  private grant({ id, ttl }: LeaseGrantRequest): LeaseGrantResponse | EtcdError {
    const lease = this.leases.grant(id, ttl);
    return isError(lease) ? lease : { header: headerOf(this.store.revision), id, ttl: lease.ttl };
  }

  /** Its keys go with it, in their order. */
  private revoke({ id }: LeaseRevokeRequest): HeaderResponse | EtcdError {
    const lease = this.leases.get(id);
    if (lease === undefined) return ERRORS.leaseNotFound;
    for (const key of [...lease.keys].sort(compareBytes)) this.space.delete(key);
    this.leases.remove(id);
    return { header: headerOf(this.store.present) };
  }

  /** The whole state, for a snapshot; equal states give equal bytes. */
  encode(): Uint8Array {
    const { applied, store, leases, alarms, members, clusterVersion } = this;
    return encodeState({
      applied,
      store: store.image(),
      leases: leases.all(),
      alarms: alarms.get(),
      members: members.image(),
      clusterVersion,
    });
  }

  /** Replaces everything. False if the bytes are no snapshot of ours; then nothing has changed. */
  restore(data: Uint8Array): boolean {
    const state = decodeState(data);
    if (state === undefined) return false;
    this.applied = state.applied;
    this.store.restore(state.store);
    this.leases.restore(state.leases);
    this.alarms.restore(state.alarms);
    this.members.restore(state.members);
    this.clusterVersion = state.clusterVersion;
    return true;
  }
}
