/** English: what a leader knows of the logs of its followers. */
import type { Index, NodeId } from '#raft';

export const PROGRESS_EN = {
  of: (id: NodeId) => `Follower progress at node ${id}`,
  stale: 'Stale leader: a higher term has another leader.',
  columns: { node: 'Node', state: 'State', match: 'Match', next: 'Next', rail: 'Log', inflight: 'In flight' },
  state: { StateProbe: 'Probe', StateReplicate: 'Replicate', StateSnapshot: 'Snapshot' },
  paused: 'paused',
  inactive: 'inactive',
  learner: 'learner',
  inflightOf: (used: number, all: number) => `${used}/${all}`,
  rail: (match: Index, next: Index, last: Index) => `matchIndex ${match}, sent up to ${next - 1}, last entry ${last}`,
  sending: (index: Index) => `snapshot ${index}`,
};
