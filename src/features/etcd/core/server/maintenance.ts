/** Status, hash, defragmentation and moving the lead: asked of one member, about itself. */
import { latin1Text } from '#common';
import { NONE } from '#raft';
import type { Answer, Calls } from '../api/calls.ts';
import { ERRORS, isError } from '../api/errors.ts';
import { encodeBackup } from '../replica/backup.ts';
import { CLUSTER_VERSION, VERSION } from './config.ts';
import type { Server } from './server.ts';
import { type Task, waitFor } from './task.ts';

export function* status(server: Server): Task<Answer<'status'>> {
  const { raw, replica, file } = server;
  const alarms = replica.alarms.get().map(({ memberId, alarm }) => `memberID:${memberId} alarm:${alarm} `);
  return {
    header: server.header(),
    version: VERSION,
    dbSize: file.size,
    dbSizeInUse: file.inUse,
    dbSizeQuota: Number.isFinite(server.quota) ? server.quota : 0,
    leader: replica.members.byNode(raw.lead)?.id ?? 0n,
    raftIndex: raw.committed,
    raftTerm: raw.term,
    raftAppliedIndex: replica.applied,
    errors: raw.lead === NONE ? [ERRORS.noLeader.text, ...alarms] : alarms,
    isLearner: server.isLearner,
    storageVersion: CLUSTER_VERSION,
  };
}

// biome-ignore lint/correctness/useYield: it has the answer at once, as a call that need not wait.
export function* hashKv(server: Server, { revision }: Calls['hashKv'][0]): Task<Answer<'hashKv'>> {
  if (server.isLearner) return ERRORS.notForLearners;
  const found = server.replica.store.hashKv(revision);
  if (isError(found)) return found;
  return { header: server.header(), hash: found.hash, compactRevision: found.compacted, hashRevision: found.revision };
}

/** The time to rewrite the database file: a fixed part in milliseconds, and the bytes copied per millisecond. */
const DEFRAGMENT = { fixed: 20, rate: 50_000 } as const;

/** The member serves no other request meanwhile. */
export function* defragment(server: Server): Task<Answer<'defragment'>> {
  if (server.isLearner) return ERRORS.notForLearners;
  server.file.defragment();
  server.lockedUntil = server.now + DEFRAGMENT.fixed + Math.ceil(server.file.inUse / DEFRAGMENT.rate);
  yield* server.unlocked();
  return {};
}

/** Like etcd's, it needs no quorum: the backup has what this member has applied. */
// biome-ignore lint/correctness/useYield: it does not wait.
export function* snapshot({ replica, file }: Server): Task<Answer<'snapshot'>> {
  return { file: latin1Text(encodeBackup({ state: replica.encode(), size: file.size })) };
}

export function* moveLeader(server: Server, { target }: Calls['moveLeader'][0]): Task<Answer<'moveLeader'>> {
  if (!server.isLeader) return ERRORS.notLeader;
  const member = server.replica.members.get(target);
  if (member === undefined || member.isLearner) return ERRORS.badTransferee;
  const start = server.now;
  server.raw.transferLeader(member.node);
  const moved = yield* waitFor(
    () => server.raw.lead === member.node || undefined,
    () => server.isLate(start),
  );
  return moved ? {} : ERRORS.timedOut;
}
