/** Leases that are asked about, or kept alive: no log entry, but the leader's word, since it alone counts their time. */
import type { Answer, Calls } from '../api/calls.ts';
import { ERRORS, isError } from '../api/errors.ts';
import type { Server } from './server.ts';
import { type Task, waitFor } from './task.ts';

export function* keepAlive(server: Server, request: Calls['leaseKeepAlive'][0]): Task<Answer<'leaseKeepAlive'>> {
  if (server.isLearner) return ERRORS.notForLearners;
  if (!server.isLeader) {
    const answer = yield* server.askLeader({ type: 'leaseKeepAlive', request });
    return isError(answer) ? answer : { ...answer, header: server.header() };
  }
  const { id } = request;
  // One that has ended and is still there waits for its revoke.
  yield* waitFor(() => (server.lessor.isExpired(id, server.now) ? undefined : true));
  return { header: server.header(), id, ttl: server.lessor.renew(id, server.now) };
}

export function* timeToLive(server: Server, request: Calls['leaseTimeToLive'][0]): Task<Answer<'leaseTimeToLive'>> {
  if (server.isLearner) return ERRORS.notForLearners;
  if (!server.isLeader) {
    const answer = yield* server.askLeader({ type: 'leaseTimeToLive', request });
    return isError(answer) ? answer : { ...answer, header: server.header() };
  }
  const { id, keys } = request;
  const lease = server.replica.leases.get(id);
  const header = server.header();
  if (lease === undefined) return { header, id, ttl: -1, grantedTtl: 0, keys: [] };
  return { header, id, ttl: server.lessor.remaining(id, server.now), grantedTtl: lease.ttl, keys: keys ? [...lease.keys] : [] };
}

/** The member's own list; who ends first stands first, where the time is counted. */
export function* leases(server: Server): Task<Answer<'leaseLeases'>> {
  if (server.isLearner) return ERRORS.notForLearners;
  const left = (id: bigint) => server.lessor.remaining(id, server.now);
  const ids = server.replica.leases.all().map(({ id }) => id);
  return { header: server.header(), leases: ids.sort((a, b) => left(a) - left(b)) };
}
