/** English: labels on the ring of nodes, and the legend's rows for its signs. */
import type { Index, NodeId } from '#raft';

function voterLabels(name: string) {
  return {
    long: (voters: readonly NodeId[]) => `${name} voters: ${voters.join(', ')}`,
    short: (voters: readonly NodeId[]) => `${name}: ${voters.join(', ')}`,
    name: `${name} voters`,
    tip: (voters: readonly NodeId[]) =>
      `The ${name} configuration: ${voters.join(', ')}. During joint consensus, elections and commits need a majority of each configuration.`,
  };
}

export const RING_EN = {
  voters: { old: voterLabels('old'), new: voterLabels('new') },
  following: (count: number, upToDate: number) => `×${count} following, ${upToDate} up to date`,
  commit: (index: Index) => `commit ${index}`,
  writing: 'writing…',
  empty: 'empty',
  heartbeat: 'heartbeat',
  majority: {
    count: (have: number, needed: number) => (have > needed ? `${have}, only ${needed} needed` : `${have} of ${needed} needed`),
    new: (count: string) => `${count} (new)`,
    old: (count: string) => `${count} (old)`,
    of: { votes: () => 'votes', 'pre-votes': () => 'pre-votes', copies: (index: Index) => `copies of entry ${index}` },
  },
  legend: {
    reply: 'reply',
    replyMeans: 'is outlined; its trail starts at the sender',
    entries: 'carries these entries',
    commit: 'carries the commit index, but no entries',
    status: { lost: 'will not arrive', held: 'waits until it is released', waiting: 'waits until the node resumes' },
    majority: 'majority',
    votes: 'a dot fills for each vote counted',
    copies: 'a dot fills for each copy that the leader knows of',
    halo: 'halo',
    haloMeans: 'the node that this step is about',
  },
};
