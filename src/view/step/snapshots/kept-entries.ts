/** etcd's log keeps the last entries that a snapshot covers, so that a follower which is only a little behind needs no snapshot. */
import type { Index } from '#raft';
import type { ClusterSetup } from '#sim';

/**
 * Returns how many of the entries up to `snapshot` the log keeps, or would keep if there were that many. Returns undefined if it keeps
 * none, or if a pause of compaction has left more than the cluster's `catchUpEntries`.
 */
export function keptEntries(setup: ClusterSetup, snapshot: Index, compactedTo: Index): number | undefined {
  const kept = snapshot - compactedTo;
  if (setup.algorithm !== undefined || kept === 0 || kept > setup.catchUpEntries) return undefined;
  // After a restart or an installed snapshot, the log begins later than the cluster's setting allows.
  return compactedTo === 0 ? setup.catchUpEntries : kept;
}
