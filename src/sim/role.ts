/** Finds nodes in a frame, and gives the role that is shown for each. */

import type { NodeId } from '#raft';
import { assertNever } from '#raft';
import type { Frame, NodeView } from './frame.ts';

export const ROLES = ['follower', 'pre-candidate', 'candidate', 'leader', 'learner', 'off', 'down', 'stopped'] as const;
export type Role = (typeof ROLES)[number];

/**
 * Returns the node's Raft role if it is running, and otherwise its health. `off` means that it never started or that its replica was
 * removed. A paused node keeps its role.
 */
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

/** Returns the running leader with the highest term. A leader of an older term has been replaced, but does not know it yet. */
export function leaderOf({ nodes }: Pick<Frame, 'nodes'>): NodeView | undefined {
  return nodes.reduce<NodeView | undefined>((best, node) => {
    if (node.health !== 'up' || node.state !== 'StateLeader') return best;
    return best === undefined || node.term > best.term ? node : best;
  }, undefined);
}
