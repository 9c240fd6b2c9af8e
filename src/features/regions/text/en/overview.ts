/** English: the Regions view. */
import type { Index, NodeId, Term } from '#raft';
import type { ReplicaState } from '../../view/index.ts';

export const OVERVIEW_EN = {
  title: 'All regions by node',
  keyRange: 'Key range',
  nodes: 'Replicas by node',
  open: (description: string): string => `${description}. Open this Raft group`,
  available: (available: number, voters: number): string => `${available} of ${voters} voters available`,
  noLeader: 'no leader',
  joint: 'joint',
  isNew: 'new',
  splitting: (key: string): string => `splits at ${key}`,
  allAsleep: 'All regions hibernate: no heartbeats are sent.',
  term: (term: Term): string => `t${term}`,
  keyCount: (count: number): string => (count === 1 ? '1 key' : `${count} keys`),
  keyList: (keys: readonly string[]): string => `${keys.length === 1 ? 'key' : 'keys'} ${keys.join(', ')}`,
  isolated: 'isolated',
  draining: 'draining',
  replica: (region: number, node: NodeId, state: string): string => `Region ${region} on node ${node}: ${state}`,
  progress: (term: Term, applied: Index): string => `term ${term}, applied ${applied}`,
  states: {
    leader: 'leader',
    follower: 'follower',
    candidate: 'candidate',
    learner: 'learner',
    uninitialized: 'uninitialized',
    missing: 'not created yet',
    down: 'down',
    stale: 'stale',
    removed: 'removed',
    tombstone: 'tombstone',
  } satisfies Record<ReplicaState, string>,
  legend: 'Legend',
  marks: {
    adding: 'being added',
    removing: 'being removed',
    moving: 'moving',
    asleep: 'hibernating',
    available: 'voters up',
    noLeader: 'no leader',
    split: 'split',
    progress: 'term · applied',
    syncs: 'regions in an fsync (dashed: pending)',
    shown: 'in the ring',
  },
  /** `reach`: its state, unless it runs normally. */
  placement: (reach: string): string => (reach === '' ? 'PD:' : `PD (${reach}):`),
  unsupported: (nodes: readonly NodeId[]): string =>
    `Support for ${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')} has expired.`,
  fsync: 'fsync',
  heat: 'Writes over time',
};
