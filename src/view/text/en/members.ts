/** English: the cluster’s members and membership changes. */

import type { Index, NodeId } from '#raft';

const list = (ids: readonly NodeId[]) => ids.join(', ');

export const MEMBERS_EN = {
  title: 'Membership',
  noLeader: 'A membership change needs a leader.',
  voters: (ids: readonly NodeId[]) => `Voters: ${list(ids)}`,
  joint: (incoming: readonly NodeId[], outgoing: readonly NodeId[]) =>
    `Joint consensus: decisions need majorities of both ${list(incoming)} and ${list(outgoing)}`,
  learners: (ids: readonly NodeId[]) => `Learners: ${list(ids)}`,
  addMachine: 'Add a node',
  pickFirst: 'Select nodes in the table above to change their membership. A new node is not a member until you add or promote it.',
  toVoters: 'Promote to voter',
  toLearners: 'Add as learner',
  remove: 'Remove',
  leaveJoint: 'Leave joint consensus',
  how: 'Transition',
  transition: {
    ConfChangeTransitionAuto: 'automatic (joint consensus only when needed)',
    ConfChangeTransitionJointImplicit: 'joint consensus, leave automatically',
    ConfChangeTransitionJointExplicit: 'joint consensus, leave manually',
  },
};

/** Texts for the leader's view of its followers' logs. */
export const PROGRESS_EN = {
  of: (id: NodeId) => `Follower progress at node ${id}`,
  stale: 'Stale leader: a higher term has another leader.',
  paused: 'paused',
  inactive: 'inactive',
  learner: 'learner',
  inFlight: (used: number, limit: number): string => `${used} of at most ${limit} requests in flight`,
  sending: (index: Index) => `snapshot ${index}`,
};
