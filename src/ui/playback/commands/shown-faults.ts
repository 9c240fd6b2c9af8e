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

/** Opens the inspector of the link from the leader to the next member. */
export function showLinkFaults(session: Session, frame: Frame): void {
  const known = leaderOf(frame) ?? frame.nodes.reduce((best, node) => (node.commit > best.commit ? node : best));
  const { voters, votersOutgoing, learners } = known.conf;
  const members = frame.nodes.map(({ id }) => id).filter((id) => [voters, votersOutgoing, learners].some((ids) => ids.includes(id)));
  const from = members.includes(known.id) ? known.id : (members[0] ?? known.id);
  const to = members.find((id) => id > from) ?? members.find((id) => id !== from) ?? (from % frame.nodes.length) + 1;
  session.select({ type: 'link', from, to });
  openTab('details');
}
