/** English: labels on the ring of nodes, and the legend's rows for its signs. */
import type { NodeId } from '#raft';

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
  legend: {
    reply: 'reply',
    replyMeans: 'shows its answer',
    lost: 'lost',
    lostMeans: 'will not arrive',
    signMeans: 'with no room for its label',
  },
};
