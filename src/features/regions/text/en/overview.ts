/** English: the Regions view. */
import type { Index, NodeId, Term } from '#raft';
import type { ReplicaState } from '../../view/index.ts';

export const OVERVIEW_EN = {
  title: 'All regions by node',
  keyRange: 'Key range',
  nodes: 'Replicas by node',
  open: (description: string): string => `${description}. Open this Raft group`,
  available: (available: number, voters: number): string => `${available} of ${voters} voters available`,
  choose: (description: string): string => `${description}. Keep this region in the ring and the logs`,
  follow: 'Follow all regions',
  followMeans: (region: number): string => `The ring, the logs and the step buttons now stay with region ${region}`,
  /** An empty key means that the range has no bound there. */
  range: (from: string, to: string): string =>
    from === '' ? (to === '' ? 'all keys' : `keys before ${to}`) : to === '' ? `${from} and later` : `keys [${from}, ${to})`,
  briefRange: (from: string, to: string): string =>
    from + to === '' ? 'all keys' : from === '' ? `< ${to}` : to === '' ? `≥ ${from}` : `${from}–${to}`,
  up: (available: number, voters: number): string => `${available} of ${voters} up`,
  joint: 'joint',
  splitting: (key: string): string => `will split at ${key}`,
  split: (key: string): string => `split at ${key}`,
  client: 'Client',
  attempt: (attempt: number, region: number, error: string): string => `attempt ${attempt}; region ${region} returned ${error}`,
  moreRequests: (count: number): string => `${count} more waiting`,
  after: (error: string): string => `after ${error}`,
  packet: (from: NodeId, to: NodeId, contents: string): string => `Packet from node ${from} to node ${to}: ${contents}`,
  packetTypes: { mixed: 'Messages', liveness: 'Liveness' },
  packetStatus: {
    lost: (name: string): string => `${name}, lost`,
    delivered: (name: string): string => `${name}, arrived`,
    rejected: (name: string): string => `${name}: no`,
    held: (name: string): string => `${name}, held`,
    waiting: (name: string): string => `${name}, waiting`,
    ignored: (name: string): string => `${name}, ignored`,
  },
  morePackets: (count: number): string => (count === 1 ? '+1 packet' : `+${count} packets`),
  regionCount: (count: number): string => (count === 1 ? '1 region' : `${count} regions`),
  lastOrder: (order: string, outcome: string): string => `Last scheduling operation: ${order} (${outcome}).`,
  allAsleep: 'All regions hibernate: no heartbeats are sent.',
  term: (term: Term, vote: NodeId): string => (vote === 0 ? `term ${term}` : `term ${term}, vote ${vote}`),
  last: (index: Index): string => `log to ${index}`,
  applied: (index: Index): string => `applied ${index}`,
  keyCount: (count: number): string => (count === 1 ? '1 key' : `${count} keys`),
  keyList: (keys: readonly string[]): string => `has ${keys.join(', ')}`,
  isolated: 'isolated',
  draining: 'draining',
  replica: (region: number, node: NodeId, state: string): string => `Region ${region} on node ${node}: ${state}`,
  progress: (term: Term, applied: Index): string => `term ${term}, applied ${applied}`,
  states: {
    leader: 'leader',
    follower: 'follower',
    'pre-candidate': 'pre-candidate',
    candidate: 'candidate',
    learner: 'learner',
    uninitialized: 'uninitialized',
    missing: 'not created',
    down: 'down',
    stale: 'stale',
    removed: 'removed',
    tombstone: 'tombstone',
  } satisfies Record<ReplicaState, string>,
  briefStates: { 'pre-candidate': 'pre-vote', uninitialized: 'empty', missing: 'planned', tombstone: 'deleted' } as Partial<
    Record<ReplicaState, string>
  >,
  marks: { adding: 'joining', removing: 'leaving', asleep: 'asleep' },
  /** `reach`: its state, unless it runs normally. */
  placement: (reach: string): string => (reach === '' ? 'Placement driver' : `Placement driver (${reach})`),
  unsupported: (nodes: readonly NodeId[]): string =>
    `Support for ${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')} has expired.`,
  syncsOf: (node: NodeId, syncs: readonly string[]): string => `Disk of node ${node} (${syncs.join('; ')})`,
  fsync: 'fsyncs',
  interrupted: (what: string): string => `interrupted: ${what}`,
  heat: 'Writes over time',
};
