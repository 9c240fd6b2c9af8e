/** The nodes that the user has ticked, to act on them together. */
import type { NodeId } from '#raft';
import type { Session } from '#session';
import { runState } from '../run-state.ts';

const picks = runState<{ readonly nodes: readonly NodeId[] }>({ nodes: [] });

export function usePicks(): readonly NodeId[] {
  return picks.useValue().nodes;
}

export function togglePick(session: Session, node: NodeId): void {
  const { nodes } = picks.get(session);
  picks.set(session, { nodes: nodes.includes(node) ? nodes.filter((id) => id !== node) : [...nodes, node].sort((a, b) => a - b) });
}

export function clearPicks(session: Session): void {
  picks.set(session, { nodes: [] });
}
