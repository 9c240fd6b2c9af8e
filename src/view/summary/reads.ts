/** Follows a read through the nodes at which it waits, and says how it was served. */
import type { ClusterSetup, Frame } from '#sim';
import type { ReadService, ReadWait } from './facts.ts';
import { isLeader, type NodeChange } from './node-change.ts';
import type { RequestRecord } from './request-record.ts';

/** Records what the read has begun to wait for at the changed node, or that this node has forgotten it. */
export function followRead(read: RequestRecord, call: number, { frame, before, after }: NodeChange): void {
  const [earlier, now] = [before, after].map(({ reads }) => reads?.find((each) => each.call === call));
  if (now !== undefined && now.waitsFor !== earlier?.waitsFor)
    read.waits.push({ frame: frame.number, node: after.id, waitsFor: now.waitsFor, index: now.index });
  const hasSteppedDown = isLeader(before) && after.health === 'up' && !isLeader(after);
  if (earlier !== undefined && now === undefined && hasSteppedDown) read.forgotten ??= { frame: frame.number, node: after.id };
}

/** `frame` is that of the response. Returns undefined for the read of an only voter, which has nobody to ask. */
export function serviceOf(read: RequestRecord, { nodes }: Frame, setup: ClusterSetup): ReadService | undefined {
  const { kind, attempts, entries, waits, committed } = read;
  const { node, frame: asked } = attempts.at(-1) ?? read;
  if (kind.type === 'read' && kind.op.type === 'get' && kind.op.local) return { way: 'local', node, leader: 0 };
  if (entries.length > 0) return { way: 'log', node, leader: committed?.node ?? node };
  const confirmation = waits.findLast(({ waitsFor }: ReadWait) => waitsFor === 'majority');
  if (confirmation !== undefined && confirmation.frame >= asked) return { way: 'read-index', node, leader: confirmation.node };
  const own = nodes[node - 1];
  const hasPeers = own !== undefined && own.conf.voters.length + own.conf.votersOutgoing.length > 1;
  return setup.leaseReads && hasPeers ? { way: 'lease', node, leader: own.lead } : undefined;
}

/** raftexample answers from the node's own store, without a call. The value is stale if a node that has applied more has another. */
export function isStaleAt({ nodes }: Frame, id: number, key: string): boolean {
  const own = nodes[id - 1];
  const newest = nodes.reduce((best, node) => (node.applied > best.applied ? node : best));
  return own !== undefined && newest.applied > own.applied && newest.pairs.get(key) !== own.pairs.get(key);
}
