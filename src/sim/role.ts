/** Finding a node in a frame, and what people see it as. */

import type { NodeId } from '#raft';
import { assertNever } from '#raft';
import type { Frame, NodeView } from './frame.ts';

export const ROLES = ['follower', 'pre-candidate', 'candidate', 'leader', 'learner', 'off', 'down', 'stopped'] as const;
export type Role = (typeof ROLES)[number];

/** Its health first, then its part in the cluster. (Frozen is beside that: a frozen leader is a leader.) */
export function roleOf(node: NodeView): Role {
  if (node.health !== 'up') return node.incarnation === 0 || node.member?.isGone ? 'off' : node.health;
  switch (node.state) {
    case 'StateLeader':
      return 'leader';
    case 'StateCandidate':
      return 'candidate';
    case 'StatePreCandidate':
      return 'pre-candidate';
    case 'StateFollower':
      return node.conf.learners.includes(node.id) ? 'learner' : 'follower';
    default:
      return assertNever(node.state);
  }
}

export function nodeOf(nodes: readonly NodeView[] | undefined, id: NodeId): NodeView | undefined {
  return nodes?.[id - 1];
}

/** The leader that counts: up, and of the highest term; a leader of an older term does not know yet that it was replaced. */
export function leaderOf({ nodes }: Pick<Frame, 'nodes'>): NodeView | undefined {
  return nodes.reduce<NodeView | undefined>((best, node) => {
    if (node.health !== 'up' || node.state !== 'StateLeader') return best;
    return best === undefined || node.term > best.term ? node : best;
  }, undefined);
}
