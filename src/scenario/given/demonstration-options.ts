/** The options of the runs behind "Show me". They have their own file, because every page with logs needs them, but not the director. */
import { type ClusterSetup, NEW_CLUSTER } from '#sim';

/** One entry per message and one message at a time, so that an append can stop after any entry. Elections start only by command. */
export const OPTIONS = { maxSizePerMsg: 0, maxInflightMsgs: 1, jitter: 0, electionTick: 60_000, heartbeatTick: 1_000 } as const;

export const PAPER_OPTIONS = { algorithm: 'paper', jitter: 0, electionTick: 60_000, heartbeatTick: 200 } as const;

/** The options with which a user continues from a run: a demonstration's own are replaced by the defaults. */
export function withoutDemonstrationOptions(cluster: ClusterSetup): ClusterSetup {
  const has = (options: Partial<ClusterSetup>): boolean =>
    Object.entries(options).every(([option, value]) => cluster[option as keyof ClusterSetup] === value);
  return has(OPTIONS) ? NEW_CLUSTER : has(PAPER_OPTIONS) ? { ...NEW_CLUSTER, algorithm: 'paper' } : cluster;
}
