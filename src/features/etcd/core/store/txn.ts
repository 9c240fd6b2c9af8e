/** Txns: the way through all nested ones is decided on the state before any write, then checked, then run. */
import { ERRORS, type EtcdError } from '../api/errors.ts';
import type { Compare, CompareResult, RequestOp, Revision, Span, TxnRequest } from '../api/requests.ts';
import { headerOf, type KeyValue, type ResponseOp, type TxnResponse } from '../api/responses.ts';
import { compareBytes } from '../bytes.ts';
import type { KeySpace } from './key-space.ts';
import { refusePut, runDelete, runPut, runRange } from './operations.ts';
import { isWithin } from './span.ts';
import type { Store } from './store.ts';

/** The branch that is taken; for each nested txn in it, in their order, the same. */
interface Path {
  readonly succeeded: boolean;
  readonly operations: readonly RequestOp[];
  readonly nested: ReadonlyMap<RequestOp, Path>;
}

/** Runs it, or gives why nothing was written. Its writes wait for the store's `commit`. */
export function runTxn(space: KeySpace, request: TxnRequest): TxnResponse | EtcdError {
  const path = pathThrough(space.store, request);
  const refused = refusePath(space, path, []);
  if (refused !== undefined) return refused;
  const { succeeded, responses } = runPath(space, path);
  return { header: headerOf(space.store.present), succeeded, responses };
}

function pathThrough(store: Store, request: TxnRequest): Path {
  const succeeded = request.compare.every((compare) => holds(store, compare));
  const operations = succeeded ? request.success : request.failure;
  const nested = new Map<RequestOp, Path>();
  for (const operation of operations) if (operation.txn) nested.set(operation, pathThrough(store, operation.txn));
  return { succeeded, operations, nested };
}

/** A missing key compares as zeros, but its value with nothing. */
function holds(store: Store, compare: Compare): boolean {
  const found = store.range(compare);
  if (found.length === 0) return compare.target !== 'VALUE' && fits(compare.result, orderOf(compare, undefined));
  return found.every((kv) => fits(compare.result, orderOf(compare, kv)));
}

/** Below 0: the key has less than what it is compared with. */
function orderOf(compare: Compare, kv: KeyValue | undefined): number {
  switch (compare.target) {
    case 'VERSION':
      return (kv?.version ?? 0) - (compare.version ?? 0);
    case 'CREATE':
      return (kv?.createRevision ?? 0) - (compare.createRevision ?? 0);
    case 'MOD':
      return (kv?.modRevision ?? 0) - (compare.modRevision ?? 0);
    case 'LEASE':
      return Number((kv?.lease ?? 0n) - (compare.lease ?? 0n));
    case 'VALUE':
      return compareBytes(kv?.value ?? '', compare.value ?? '');
  }
}

function fits(result: CompareResult, order: number): boolean {
  switch (result) {
    case 'EQUAL':
      return order === 0;
    case 'NOT_EQUAL':
      return order !== 0;
    case 'GREATER':
      return order > 0;
    case 'LESS':
      return order < 0;
  }
}

/** `deleted`: what operations before will have deleted. */
function refusePath(space: KeySpace, path: Path, deleted: Span[]): EtcdError | undefined {
  for (const operation of path.operations) {
    const { range, put, deleteRange } = operation;
    const inner = path.nested.get(operation);
    let refused: EtcdError | undefined;
    if (range) refused = refuseRevision(space.store, range.revision);
    else if (put) refused = refusePut(space, put, true) ?? refuseKept(put, deleted);
    else if (deleteRange) deleted.push(deleteRange);
    else if (inner) refused = refusePath(space, inner, deleted);
    if (refused !== undefined) return refused;
  }
  return undefined;
}

/** Unlike alone, a revision below 0 is one that was compacted, once there was a compaction. */
function refuseRevision(store: Store, revision: Revision): EtcdError | undefined {
  return revision < 0 && revision < store.compacted ? ERRORS.compacted : store.refusal(revision);
}

/** DIFFERS: a value or lease that is to be kept and will be gone by then. A real member stops there with an internal error. */
function refuseKept(put: NonNullable<RequestOp['put']>, deleted: readonly Span[]): EtcdError | undefined {
  const keeps = put.ignoreValue || put.ignoreLease;
  return keeps && deleted.some((span) => isWithin(span, put.key)) ? ERRORS.keyNotFound : undefined;
}

function runPath(space: KeySpace, path: Path): Pick<TxnResponse, 'succeeded' | 'responses'> {
  const responses = path.operations.map((operation): ResponseOp => {
    const { range, put, deleteRange } = operation;
    if (range) return { range: runRange(space.store, range) };
    if (put) return { put: runPut(space, put) };
    if (deleteRange) return { deleteRange: runDelete(space, deleteRange) };
    const inner = path.nested.get(operation);
    return inner === undefined ? {} : { txn: { header: headerOf(0), ...runPath(space, inner) } };
  });
  return { succeeded: path.succeeded, responses };
}
