/** What a member does for each call. */
import type { Answer, Calls, CallType } from '../api/calls.ts';
import { ERRORS, type EtcdError, isError } from '../api/errors.ts';
import type { RangeRequest, RequestOp, TxnRequest } from '../api/requests.ts';
import type { HeaderResponse } from '../api/responses.ts';
import { costOf } from '../replica/cost.ts';
import { type EntryRequest, messageSize } from '../wire/entry.ts';
import { refuseForm } from './checks.ts';
import { keepAlive, leases, timeToLive } from './lease-calls.ts';
import { campaign, leader, lock, proclaim, resign, unlock } from './locks.ts';
import { defragment, hashKv, moveLeader, snapshot, status } from './maintenance.ts';
import { addMember, listMembers, promoteMember, removeMember, updateMember } from './member-calls.ts';
import { page } from './pages.ts';
import type { Server } from './server.ts';
import type { Task } from './task.ts';

type Handlers = { readonly [K in CallType]: (server: Server, request: Calls[K][0]) => Task<Answer<K>> };

export const HANDLERS: Handlers = {
  range,
  put: (server, put) => write(server, { put }),
  deleteRange: (server, deleteRange) => write(server, { deleteRange }),
  txn,
  compaction: (server, compaction) => write(server, { compaction }),
  leaseGrant: (server, { id, ttl }) => write(server, { leaseGrant: { ttl, id: id === 0n ? BigInt.asUintN(63, server.drawId()) : id } }),
  leaseRevoke: (server, leaseRevoke) => write(server, { leaseRevoke }),
  leaseKeepAlive: keepAlive,
  leaseTimeToLive: timeToLive,
  leaseLeases: leases,
  alarm: (server, alarm) => write(server, { alarm }),
  hashKv,
  status,
  defragment,
  moveLeader,
  snapshot,
  page,
  memberList: listMembers,
  memberAdd: addMember,
  memberRemove: removeMember,
  memberUpdate: updateMember,
  memberPromote: promoteMember,
  lock,
  unlock,
  campaign,
  proclaim,
  leader,
  resign,
};

/** The checks in etcd's order, then the log. What the entry is answered with has the type that belongs to its request. */
function* write<T extends HeaderResponse>(server: Server, request: EntryRequest): Task<T | EtcdError> {
  const refusedByGrpc = costOf(request) > server.config.maxRequestBytes ? refuseSize(request, server.mostReceived) : undefined;
  if (refusedByGrpc !== undefined) return refusedByGrpc;
  if (server.isLearner) return ERRORS.notForLearners;
  if (!server.hasSpaceFor(request)) {
    yield* server.propose({ alarm: { action: 'ACTIVATE', memberId: server.config.id, alarm: 'NOSPACE' } });
    return ERRORS.noSpace;
  }
  const refused = refuseForm(request, server.config.maxTxnOps);
  if (refused !== undefined) return refused;
  const applied = yield* server.propose(request);
  if (isError(applied)) return applied;
  const answer = applied.answer as T | EtcdError;
  const [change] = applied.changes;
  if (change !== undefined) server.acknowledged.push(change.main);
  return isError(answer) ? answer : { ...answer, header: server.header(answer.header.revision) };
}

/** What is somewhat larger than a request may be does not even reach etcd. */
function refuseSize(request: EntryRequest, most: number): EtcdError | undefined {
  const size = messageSize(request);
  return size > most ? { code: 'ResourceExhausted', text: `grpc: received message larger than max (${size} vs. ${most})` } : undefined;
}

function* range(server: Server, request: RangeRequest): Task<Answer<'range'>> {
  if (server.isLearner && !request.serializable) return ERRORS.notForLearners;
  const refused = refuseForm({ range: request }) ?? (request.serializable ? undefined : yield* server.linearize());
  if (refused !== undefined) return refused;
  const answer = server.replica.readRange(request);
  return isError(answer) ? answer : { ...answer, header: server.header(answer.header.revision) };
}

/** A txn of ranges alone is a read. */
function* txn(server: Server, request: TxnRequest): Task<Answer<'txn'>> {
  const operations = [...request.success, ...request.failure];
  if (!operations.every(({ range: read }) => read !== undefined))
    return yield* write<Extract<Answer<'txn'>, HeaderResponse>>(server, { txn: request });
  if (server.isLearner) return ERRORS.notForLearners;
  const isSerializable = operations.every(({ range: read }: RequestOp) => read?.serializable);
  const refused = refuseForm({ txn: request }, server.config.maxTxnOps) ?? (isSerializable ? undefined : yield* server.linearize());
  if (refused !== undefined) return refused;
  const answer = server.replica.readTxn(request);
  return isError(answer) ? answer : { ...answer, header: server.header(answer.header.revision) };
}
