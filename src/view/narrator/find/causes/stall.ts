/** Finds what keeps entries from a running follower whose link from the leader is not cut. */
import type { NodeId } from '#raft';
import {
  entryAt,
  type Frame,
  isBlocked,
  isRunning,
  lastIdOf,
  lastIndexOf,
  linkBetween,
  linkFate,
  type NodeView,
  nodeOf,
  waitsForSnapshot,
} from '#sim';
import type { Candidate } from '../../claims/claim.ts';
import type { Stall } from '../../claims/followers.ts';

/** A filter comes first, because under it the leader's state for the follower keeps changing. */
export function stallOf({ nodes, links }: Frame, leader: NodeView | undefined, id: NodeId): Stall | undefined {
  const node = nodeOf(nodes, id);
  const peer = leader?.progress.find((each) => each.id === id);
  if (!isRunning(leader) || !isRunning(node) || peer === undefined || id === leader.id || node.term !== leader.term) return undefined;
  const [link, back] = [linkBetween(links, leader.id, id), linkBetween(links, id, leader.id)];
  const { index, term } = lastIdOf(leader.log);
  const hasAll = index <= node.log.snapshot.index || entryAt(node.log, index)?.term === term;
  if (isBlocked(link) || isBlocked(back) || hasAll) return undefined;
  const [entries, snapshots] = [linkFate(link, 'MsgApp'), linkFate(link, 'MsgSnap')];
  if (entries !== 'may-pass') return entries === 'type-dropped' ? 'dropsEntries' : 'holdsEntries';
  const needsSnapshot = lastIndexOf(node.log) < leader.log.snapshot.index;
  if (needsSnapshot && snapshots !== 'may-pass') return snapshots === 'type-dropped' ? 'dropsSnapshots' : 'holdsSnapshots';
  if (!peer.paused) return undefined;
  return peer.state === 'StateSnapshot' ? 'snapshot' : peer.state === 'StateReplicate' ? 'window' : 'probe';
}

/** Explains the first follower whose snapshot cannot arrive. */
export function snapshotStall(frame: Frame, leader: NodeView): Candidate {
  const waiting = frame.nodes.filter((node) => waitsForSnapshot(frame, leader, node)).map(({ id }) => id);
  return firstStall(frame, leader, waiting);
}

/** Explains the first of the followers that is stalled. */
export function firstStall(frame: Frame, leader: NodeView | undefined, followers: readonly NodeId[]): Candidate {
  for (const id of followers) {
    const stall = stallOf(frame, leader, id);
    if (stall !== undefined && leader !== undefined) return { type: 'stalled', leader: leader.id, node: id, stall };
  }
  return undefined;
}
