/** Range, put and delete, as they run alone and within a txn. */
import { ERRORS, type EtcdError } from '../api/errors.ts';
import type { DeleteRangeRequest, PutRequest, RangeRequest, SortTarget } from '../api/requests.ts';
import { type DeleteRangeResponse, headerOf, type KeyValue, type PutResponse, type RangeResponse } from '../api/responses.ts';
import { compareBytes } from '../bytes.ts';
import type { KeySpace } from './key-space.ts';
import type { Store } from './store.ts';

const COMPARE: Readonly<Record<SortTarget, (a: KeyValue, b: KeyValue) => number>> = {
  KEY: (a, b) => compareBytes(a.key, b.key),
  VERSION: (a, b) => a.version - b.version,
  CREATE: (a, b) => a.createRevision - b.createRevision,
  MOD: (a, b) => a.modRevision - b.modRevision,
  VALUE: (a, b) => compareBytes(a.value, b.value),
};

/** The revision must be readable. */
export function runRange(store: Store, request: RangeRequest): RangeResponse {
  const all = store.range(request, request.revision);
  const header = headerOf(store.present);
  if (request.countOnly) return { header, kvs: [], more: false, count: all.length };
  const { limit } = request;
  const wanted = sorted(filtered(all, request), request);
  const kvs = limit > 0 ? wanted.slice(0, limit) : wanted;
  return {
    header,
    kvs: request.keysOnly ? kvs.map((kv) => ({ ...kv, value: '' })) : kvs,
    more: kvs.length < wanted.length,
    count: all.length,
  };
}

function filtered(kvs: readonly KeyValue[], request: RangeRequest): readonly KeyValue[] {
  const { limit, minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request;
  if (minModRevision === 0 && maxModRevision === 0 && minCreateRevision === 0 && maxCreateRevision === 0) {
    // Without an order etcd takes one key more than the limit, and sorts only those.
    return limit > 0 && request.sortOrder === 'NONE' ? kvs.slice(0, limit + 1) : kvs;
  }
  return kvs.filter(
    ({ modRevision, createRevision }) =>
      modRevision >= minModRevision &&
      (maxModRevision === 0 || modRevision <= maxModRevision) &&
      createRevision >= minCreateRevision &&
      (maxCreateRevision === 0 || createRevision <= maxCreateRevision),
  );
}

/** Equal ones stay in the order of their keys, in both directions. */
function sorted(kvs: readonly KeyValue[], { sortOrder, sortTarget }: RangeRequest): readonly KeyValue[] {
  if (sortTarget === 'KEY' && sortOrder !== 'DESCEND') return kvs;
  const compare = COMPARE[sortTarget];
  return [...kvs].sort(sortOrder === 'DESCEND' ? (a, b) => compare(b, a) : compare);
}

/** Why a put cannot run. Alone its lease is looked at first; within a txn its key. */
export function refusePut(space: KeySpace, request: PutRequest, isInTxn: boolean): EtcdError | undefined {
  const [missingLease, missingKey] = [refuseLease(space, request), refuseKept(space, request)];
  return isInTxn ? (missingKey ?? missingLease) : (missingLease ?? missingKey);
}

function refuseLease({ leases }: KeySpace, { lease }: PutRequest): EtcdError | undefined {
  return lease !== 0n && leases.get(lease) === undefined ? ERRORS.leaseNotFound : undefined;
}

function refuseKept({ store }: KeySpace, { key, ignoreValue, ignoreLease }: PutRequest): EtcdError | undefined {
  return (ignoreValue || ignoreLease) && store.get(key) === undefined ? ERRORS.keyNotFound : undefined;
}

/** Nothing may speak against it (`refusePut`). */
export function runPut(space: KeySpace, request: PutRequest): PutResponse {
  const before = space.store.get(request.key);
  const value = request.ignoreValue && before !== undefined ? before.value : request.value;
  const lease = request.ignoreLease && before !== undefined ? before.lease : request.lease;
  space.put(request.key, value, lease);
  return { header: headerOf(space.store.present), prevKv: request.prevKv ? before : undefined };
}

export function runDelete(space: KeySpace, request: DeleteRangeRequest): DeleteRangeResponse {
  const found = space.store.range(request);
  for (const { key } of found) space.delete(key);
  return { header: headerOf(space.store.present), deleted: found.length, prevKvs: request.prevKv ? found : [] };
}
