/**
 * Locks and elections as etcd makes them of txns and watches: whoever wants the turn puts a key of its lease under the name, and the oldest key
 * has it.
 */
import { type EtcdError, isError } from '../api/errors.ts';
import type { LeaseId, Revision } from '../api/requests.ts';
import type { KeyValue } from '../api/responses.ts';
import type { Bytes } from '../bytes.ts';
import { type Task, waitFor } from '../server/task.ts';
import { prefixEnd } from '../store/span.ts';
import { COMPARE, PUT_REQUEST, RANGE_REQUEST } from '../wire/requests.ts';
import { make } from '../wire/schema.ts';
import { type Client, WATCH } from './client.ts';

/** A place in the queue. */
export interface Place {
  readonly key: Bytes;
  /** When the key was created. */
  readonly created: Revision;
  /** Of the answer that gave the place. */
  readonly revision: Revision;
  /** The key that was there before; undefined: it is new. */
  readonly known: KeyValue | undefined;
}

function placeKey(name: Bytes, lease: LeaseId): Bytes {
  return `${name}/${BigInt.asUintN(64, lease).toString(16)}`;
}

/** Queues up; the same lease gets the same place again. */
export function* queue(client: Client, name: Bytes, lease: LeaseId, value: Bytes): Task<Place | EtcdError> {
  const key = placeKey(name, lease);
  const answer = yield* client.call({
    type: 'txn',
    request: {
      compare: [make(COMPARE, { target: 'CREATE', key, createRevision: 0 })],
      success: [{ put: make(PUT_REQUEST, { key, value, lease }) }, { range: oldest(name) }],
      failure: [{ range: make(RANGE_REQUEST, { key }) }, { range: oldest(name) }],
    },
  });
  if (isError(answer)) return answer;
  const { revision } = answer.header;
  const known = answer.responses[0]?.range?.kvs[0];
  return { key, created: known?.createRevision ?? revision, revision, known };
}

/** Waits until all keys before that place are gone. Gives whether it had to wait. */
export function* waitForTurn(client: Client, name: Bytes, { created }: Place): Task<boolean | EtcdError> {
  for (let hasWaited = false; ; hasWaited = true) {
    const before = make(RANGE_REQUEST, { ...oldest(name), sortOrder: 'DESCEND', maxCreateRevision: created - 1 });
    const answer = yield* client.call({ type: 'range', request: before });
    if (isError(answer)) return answer;
    const [next] = answer.kvs;
    if (next === undefined) return hasWaited;
    yield* waitForDeletion(client, next.key, answer.header.revision);
  }
}

/** The key that has the turn. */
export function oldest(name: Bytes) {
  const prefix = `${name}/`;
  return make(RANGE_REQUEST, { key: prefix, rangeEnd: prefixEnd(prefix), sortTarget: 'CREATE', sortOrder: 'ASCEND', limit: 1 });
}

function* waitForDeletion(client: Client, key: Bytes, since: Revision): Task<void> {
  let isGone = false;
  const watching = client.watch({ ...WATCH, key, startRevision: since }, ({ events, canceled }) => {
    isGone ||= canceled || events.some(({ type }) => type === 'DELETE');
  });
  try {
    yield* waitFor(() => isGone || undefined);
  } finally {
    watching.close();
  }
}
