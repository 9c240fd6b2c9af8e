/** The prepared changes to the paper's algorithm, and whether a cluster keeps Raft's rules. */
import type { ClusterSetup } from '../setup.ts';

/** The values of the option `change`. They are part of links, and never change. */
export const CHANGE_IDS = [
  'commit-any-term',
  'retry-from-start',
  'longer-log-wins',
  'unanimous-election',
  'check-index-only',
  'no-op-on-election',
  'vote-in-memory',
  'announce-commit',
  'always-truncate',
  'ignore-heartbeats',
  'snapshot-on-rejection',
  'snapshot-discards-log',
  'vote-for-any-log',
  'vote-twice',
  'ignore-higher-term',
  'accept-lower-term',
  'leader-deletes',
  'commit-alone',
  'count-next-index',
  'deny-repeated-vote',
  'empty-heartbeats',
  'commit-past-request',
] as const;

export type ChangeId = (typeof CHANGE_IDS)[number];

/** The value of `snapshots` that a change needs. The other changes apply to both built-in programs. */
export const CHANGE_NEEDS_SNAPSHOTS: Readonly<Partial<Record<ChangeId, boolean>>> = {
  'always-truncate': false,
  'ignore-heartbeats': false,
  'ignore-higher-term': false,
  'accept-lower-term': false,
  'leader-deletes': false,
  'commit-alone': false,
  'count-next-index': false,
  'deny-repeated-vote': false,
  'empty-heartbeats': false,
  'commit-past-request': false,
  'snapshot-on-rejection': true,
  'snapshot-discards-log': true,
};

/** False under a broken rule, a prepared change or a user's program. Nothing may then be concluded from Raft's rules. */
export function followsRaft({ brokenRules, change, algorithm, code }: ClusterSetup): boolean {
  return brokenRules.length === 0 && change === undefined && algorithm !== 'own' && code === undefined;
}
