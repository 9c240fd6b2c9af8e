/** The options that decide how a cluster behaves in a partial network, and that can be switched on the open run. */
import type { ClusterSetup } from '#sim';

export const ELECTION_OPTIONS = ['preVote', 'leaderStickiness', 'checkQuorum'] as const;
export type ElectionOption = (typeof ELECTION_OPTIONS)[number];

/** A setup has the option only when it is on, so that links without it stay the same. */
export function withStickiness({ leaderStickiness: _, ...cluster }: ClusterSetup, isOn: boolean): ClusterSetup {
  return isOn ? { ...cluster, leaderStickiness: true } : cluster;
}

/** The paper's algorithm has none of these options, so it gives way to etcd's, which can always take snapshots. */
export function withElectionOption(setup: ClusterSetup, option: ElectionOption, isOn: boolean): ClusterSetup {
  const { algorithm: _, snapshots: __, ...cluster } = setup;
  if (option === 'leaderStickiness') return withStickiness(cluster, isOn);
  // Only a broken rule allows lease reads without CheckQuorum.
  const losesLeases = option === 'checkQuorum' && !isOn && !cluster.brokenRules.includes('M23');
  return { ...cluster, [option]: isOn, leaseReads: cluster.leaseReads && !losesLeases };
}
