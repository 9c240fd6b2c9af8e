/** Bytes that a request may add to the database file, by etcd's rule of thumb; 0: none. */
import type { RequestOp, TxnRequest } from '../api/requests.ts';
import type { EntryRequest } from '../wire/entry.ts';

const PUT_OVERHEAD = 256;
const LEASE = 64;

export function costOf({ put, txn, leaseGrant }: EntryRequest): number {
  if (put) return putCost(put);
  if (txn) return txnCost(txn);
  return leaseGrant ? LEASE : 0;
}

function putCost({ key, value }: NonNullable<RequestOp['put']>): number {
  return PUT_OVERHEAD + key.length + value.length;
}

/** Of the dearer branch; nested txns are not counted, as in etcd. */
function txnCost({ success, failure }: TxnRequest): number {
  return Math.max(branchCost(success), branchCost(failure));
}

function branchCost(operations: readonly RequestOp[]): number {
  return operations.reduce((sum, { put }) => sum + (put ? putCost(put) : 0), 0);
}
