/** Finds the leader of an earlier term that an election has left behind. */
import type { Frame, NodeView } from '#sim';

/** Returns the only other node that acts as a leader, if its term is below the winner's. Real logs may have missed its step-down. */
export function staleLeaderBeside({ nodes, told }: Frame, winner: NodeView): NodeView | undefined {
  const [other, third] = nodes.filter(({ id, health, state }) => id !== winner.id && health === 'up' && state === 'StateLeader');
  if (other === undefined || third !== undefined || told !== undefined) return undefined;
  return other.term < winner.term && other.cluster === winner.cluster ? other : undefined;
}
