/** What a second loss would do: the regions that would have no majority without one more node. */
import type { NodeId } from '#raft';
import { type Frame, leaderOf, nodeOf } from '#sim';

/** By region, ascending; none where the node does not run, or where each has enough others. */
export function wouldStop({ regions = [] }: Frame, node: NodeId): readonly number[] {
  return regions.flatMap((own, at) => {
    // Without a leader, the replica that has applied the most has the newest configuration.
    const known = leaderOf(own) ?? own.nodes.filter(({ conf }) => conf.voters.length > 0).sort((a, b) => b.applied - a.applied)[0];
    const isUp = (id: NodeId) => nodeOf(own.nodes, id)?.health === 'up';
    const losesMajority = (voters: readonly NodeId[] = []) =>
      voters.includes(node) && 2 * voters.filter((id) => id !== node && isUp(id)).length <= voters.length;
    return isUp(node) && (losesMajority(known?.conf.voters) || losesMajority(known?.conf.votersOutgoing)) ? [at + 1] : [];
  });
}
