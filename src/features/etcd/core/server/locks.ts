/** The calls of locks and elections: the member itself is the client that queues up. */
import type { Answer, Calls, LeaderKey } from '../api/calls.ts';
import { ERRORS, type EtcdError, isError } from '../api/errors.ts';
import type { LeaseId } from '../api/requests.ts';
import type { TxnResponse } from '../api/responses.ts';
import type { Client } from '../client/client.ts';
import { oldest, queue, waitForTurn } from '../client/concurrency.ts';
import { COMPARE, DELETE_RANGE_REQUEST, PUT_REQUEST } from '../wire/requests.ts';
import { make } from '../wire/schema.ts';
import type { Server } from './server.ts';
import type { Task } from './task.ts';

/** Seconds of a lease that the member draws itself. */
const OWN_TTL = 60;

/** The one that was given, or a new one in the place of 0. */
function* leaseFor(server: Server, given: LeaseId): Task<LeaseId | EtcdError> {
  if (given !== 0n) return given;
  const answer = yield* server.call({ type: 'leaseGrant', request: { id: 0n, ttl: OWN_TTL } });
  return isError(answer) ? asClient(answer) : answer.id;
}

export function* lock(server: Server, { name, lease: given }: Calls['lock'][0]): Task<Answer<'lock'>> {
  const client = clientOf(server);
  const lease = yield* leaseFor(server, given);
  if (typeof lease !== 'bigint') return lease;
  const place = yield* queue(client, name, lease, '');
  if (isError(place)) return asClient(place);
  const hasWaited = yield* waitForTurn(client, name, place);
  if (typeof hasWaited !== 'boolean') return asClient(hasWaited);
  return { header: server.header(hasWaited ? 0 : place.revision), key: place.key };
}

export function* unlock(server: Server, { key }: Calls['unlock'][0]): Task<Answer<'unlock'>> {
  const answer = yield* server.call({ type: 'deleteRange', request: make(DELETE_RANGE_REQUEST, { key }) });
  return isError(answer) ? asClient(answer) : { header: answer.header };
}

export function* campaign(server: Server, { name, lease: given, value }: Calls['campaign'][0]): Task<Answer<'campaign'>> {
  const client = clientOf(server);
  const lease = yield* leaseFor(server, given);
  if (typeof lease !== 'bigint') return lease;
  const place = yield* queue(client, name, lease, value);
  if (isError(place)) return asClient(place);
  const leader = { name, key: place.key, revision: place.created, lease };
  if (place.known !== undefined && place.known.value !== value) {
    const changed = yield* proclaim(server, { leader, value });
    if (isError(changed)) return changed;
  }
  const hasWaited = yield* waitForTurn(client, name, place);
  if (typeof hasWaited !== 'boolean') return asClient(hasWaited);
  return { header: server.header(place.revision), leader };
}

export function* proclaim(server: Server, { leader: mine, value }: Calls['proclaim'][0]): Task<Answer<'proclaim'>> {
  const answer = yield* ifStill(server, mine, { put: make(PUT_REQUEST, { key: mine.key, value, lease: mine.lease }) });
  if (isError(answer)) return asClient(answer);
  return answer.succeeded ? { header: answer.header } : ERRORS.electionNotLeader;
}

export function* leader(server: Server, { name }: Calls['leader'][0]): Task<Answer<'leader'>> {
  const answer = yield* server.call({ type: 'range', request: oldest(name) });
  if (isError(answer)) return asClient(answer);
  const [kv] = answer.kvs;
  return kv === undefined ? ERRORS.electionNoLeader : { header: answer.header, kv };
}

export function* resign(server: Server, { leader: mine }: Calls['resign'][0]): Task<Answer<'resign'>> {
  const answer = yield* ifStill(server, mine, { deleteRange: make(DELETE_RANGE_REQUEST, { key: mine.key }) });
  return isError(answer) ? asClient(answer) : { header: answer.header };
}

/** Does it if the leader's key is still the one that was created then. */
function ifStill(server: Server, { key, revision }: LeaderKey, operation: TxnOperation): Task<TxnResponse | EtcdError> {
  const compare = [make(COMPARE, { target: 'CREATE', key, createRevision: revision })];
  return server.call({ type: 'txn', request: { compare, success: [operation], failure: [] } });
}

type TxnOperation = Calls['txn'][0]['success'][number];

function clientOf(server: Server): Client {
  return {
    call: (call) => server.call(call),
    watch: (request, send) => server.watch(request, send),
  };
}

/** What the member met as a client it passes on without a code. */
function asClient({ text }: EtcdError): EtcdError {
  return { code: 'Unknown', text };
}
