import type { NodeId } from '#raft';
import { type Frame, type NodeView, nodeOf } from '#sim';

/** A machine runs, is paused or has crashed for all regions at once: where the one that is seen has no member there, another one tells. */
export function machineIn({ nodes, regions = [], time }: Frame, id: NodeId): Pick<NodeView, 'health' | 'paused' | 'faults'> | undefined {
  const own = nodeOf(nodes, id);
  if (own === undefined || own.incarnation > 0) return own;
  // At the start of a run, a node without a replica that has booted is not a crashed one.
  return (
    regions.map((region) => nodeOf(region.nodes, id)).find((view) => view !== undefined && view.incarnation > 0) ??
    (regions.length > 0 && time === 0 ? undefined : own)
  );
}
