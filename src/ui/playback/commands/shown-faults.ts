/** Whether a node's inspector lists the faults of its disk and clock. The list stays open when another node is selected. */

import type { NodeId } from '#raft';
import type { Session } from '#session';
import { type Frame, leaderOf } from '#sim';
import { runState } from '../../state/run-state.ts';
import { openTab } from '../../tabs.ts';

export const nodeFaults = runState({ isShown: false });

export function showNodeFaults(session: Session, node: NodeId): void {
  nodeFaults.set(session, { isShown: true });
  session.select({ type: 'node', node });
  openTab('details');
}

/** Opens the inspector of the link from the leader to the next node. */
export function showLinkFaults(session: Session, frame: Frame): void {
  const from = leaderOf(frame)?.id ?? 1;
  session.select({ type: 'link', from, to: (from % frame.nodes.length) + 1 });
  openTab('details');
}
