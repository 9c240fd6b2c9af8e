/** The Disk view, and the panel with the faults of the disk shown. Only etcd's Raft has a write-ahead log. */
import type { ReactNode } from 'react';
import { type NodeView, nodeOf } from '#sim';
import { EtcdOnly } from '#ui/controls/etcd-only.tsx';
import { useView } from '#ui/current-view.ts';
import { CrashMenu, InForce, NodeFaults } from '#ui/kit/disk.ts';
import { useFrame, useSessionState, useText } from '#ui/session-context.tsx';
import { FAULT_OFFERS, MACHINE_FAULTS } from '#view/faults';
import { DiskView } from './disk-view.tsx';

const DISK_FAULTS = FAULT_OFFERS.filter((offer) => MACHINE_FAULTS[offer].look === 'disk');

/** Returns the node of the view, else the selected node, else the first. */
function useDiskNode(): NodeView | undefined {
  const { name, target } = useView();
  const { nodes } = useFrame();
  const selected = useSessionState(({ selection }) => (selection?.type === 'node' ? selection.node : 1));
  return nodeOf(nodes, (name === 'disk' && target) || selected) ?? nodes[0];
}

export function View(): ReactNode {
  const node = useDiskNode();
  const runId = useSessionState((state) => state.runId);
  return <EtcdOnly isPanel>{node && <DiskView key={runId} node={node} />}</EtcdOnly>;
}

export function Panel(): ReactNode {
  const node = useDiskNode();
  const frame = useFrame();
  const { screen } = useText();
  const playing = useSessionState((state) => state.playing);
  if (node === undefined) return null;
  return (
    <EtcdOnly isPanel>
      <h3>{screen.node(node.id)}</h3>
      <InForce node={node} frame={frame} />
      {node.health === 'up' && !playing && <CrashMenu node={node} />}
      <NodeFaults node={node} frame={frame} offers={DISK_FAULTS} />
    </EtcdOnly>
  );
}
