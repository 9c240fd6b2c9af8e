/** What a member refuses before anything is proposed: the form of a request. */
import { ERRORS, type EtcdError } from '../api/errors.ts';
import type { PutRequest, RequestOp, Span, TxnRequest } from '../api/requests.ts';
import type { Bytes } from '../bytes.ts';
import { isWithin } from '../store/span.ts';
import type { EntryRequest } from '../wire/entry.ts';
import { DEFAULTS } from './config.ts';

/** `most`: operations in a branch, and compares. */
export function refuseForm({ range, put, deleteRange, txn }: EntryRequest, most: number = DEFAULTS.maxTxnOps): EtcdError | undefined {
  if (txn) return refuseTxn(txn, most) ?? refuseDuplicates(txn);
  return range || put || deleteRange ? refuseOperation({ range, put, deleteRange }, 0) : undefined;
}

/** `most`: operations that a nested txn may have: what the longest list around it leaves. */
function refuseOperation({ range, put, deleteRange, txn }: RequestOp, most: number): EtcdError | undefined {
  if (txn) return refuseTxn(txn, most);
  const operation = range ?? put ?? deleteRange;
  // An operation of no kind.
  if (operation === undefined) return ERRORS.keyNotFound;
  if (operation.key === '') return ERRORS.emptyKey;
  return put && refusePutForm(put);
}

function refusePutForm({ value, lease, ignoreValue, ignoreLease }: PutRequest): EtcdError | undefined {
  if (ignoreValue && value !== '') return ERRORS.valueProvided;
  return ignoreLease && lease !== 0n ? ERRORS.leaseProvided : undefined;
}

function refuseTxn({ compare, success, failure }: TxnRequest, most: number): EtcdError | undefined {
  const longest = Math.max(compare.length, success.length, failure.length);
  if (longest > most) return ERRORS.tooManyOperations;
  if (compare.some(({ key }) => key === '')) return ERRORS.emptyKey;
  for (const operation of [...success, ...failure]) {
    const refused = refuseOperation(operation, most - longest);
    if (refused !== undefined) return refused;
  }
  return undefined;
}

/** What a list of operations may write, nested ones included. */
interface Writes {
  readonly puts: ReadonlySet<Bytes>;
  readonly deletions: readonly Span[];
}

function refuseDuplicates({ success, failure }: TxnRequest): EtcdError | undefined {
  return writesOf(success) === undefined || writesOf(failure) === undefined ? ERRORS.duplicateKey : undefined;
}

/**
 * Undefined: a key is written twice. A put meets the puts before it and all deletions of its own list, but of the nested deletions only those
 * before it, as etcd checks them; deletions may overlap. Only one branch of a nested txn runs, so both may put a key.
 */
function writesOf(operations: readonly RequestOp[]): Writes | undefined {
  const puts = new Set<Bytes>();
  const deletions: Span[] = operations.flatMap(({ deleteRange }) => deleteRange ?? []);
  const meets = (key: Bytes) => puts.has(key) || deletions.some((span) => covers(span, key));
  for (const { txn } of operations) {
    if (!txn) continue;
    const branches = [writesOf(txn.success), writesOf(txn.failure)];
    const nested = new Set<Bytes>();
    for (const branch of branches) {
      if (branch === undefined) return undefined;
      for (const key of branch.puts) nested.add(key);
    }
    for (const key of nested) if (meets(key)) return undefined;
    for (const key of nested) puts.add(key);
    for (const branch of branches) deletions.push(...(branch?.deletions ?? []));
  }
  for (const { put } of operations) {
    if (!put) continue;
    if (meets(put.key)) return undefined;
    puts.add(put.key);
  }
  return { puts, deletions };
}

/** A deletion with an open end covers nothing here, as in etcd. */
function covers(span: Span, key: Bytes): boolean {
  return span.rangeEnd !== '\0' && isWithin(span, key);
}
