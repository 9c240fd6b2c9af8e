/**
 * Moves a replica to another node as TiKV's placement driver does, one step at a time. The next step is derived from the region's state.
 */
import type { ConfChangeSingle, ConfChangeTransition, NodeId } from '#raft';
import { type Command, type Frame, leaderOf, nodeOf } from '#sim';

/** The steps of a move, in order. */
export const MOVE_STEPS = ['learner', 'snapshot', 'transfer', 'votes', 'joint', 'remove'] as const;
type MoveStep = (typeof MOVE_STEPS)[number];

interface NextMoveStep {
  readonly step: MoveStep;
  /** The command for the step. It is undefined if the step happens by itself, or if the region has no leader. */
  readonly command: Command | undefined;
}

/** Returns the next step of moving the replica on `from` to `to`, or undefined if the move is complete. `own` is the region's frame. */
export function nextOfMove(own: Frame, from: NodeId, to: NodeId): NextMoveStep | undefined {
  const leader = leaderOf(own);
  if (leader === undefined) return { step: 'learner', command: undefined };
  const { voters, votersOutgoing, learners } = leader.conf;
  const change = (changes: readonly ConfChangeSingle[], transition: ConfChangeTransition = 'ConfChangeTransitionAuto') =>
    ({ type: 'conf-change', node: leader.id, changes, transition, v1: false }) as const;
  if (votersOutgoing.length > 0) return { step: 'joint', command: change([]) };
  if (![...voters, ...learners].includes(to)) {
    return { step: 'learner', command: change([{ type: 'ConfChangeAddLearnerNode', nodeId: to }]) };
  }
  if (nodeOf(own.nodes, to)?.member?.info === undefined) return { step: 'snapshot', command: undefined };
  if (voters.includes(from)) {
    const [next] = voters.filter((id) => id !== from);
    if (leader.id === from && next !== undefined)
      return { step: 'transfer', command: { type: 'transfer-leader', node: leader.id, to: next } };
    const both = [
      { type: 'ConfChangeAddNode', nodeId: to },
      { type: 'ConfChangeAddLearnerNode', nodeId: from },
    ] as const;
    return { step: 'votes', command: change(both, 'ConfChangeTransitionJointExplicit') };
  }
  if (learners.includes(from)) return { step: 'remove', command: change([{ type: 'ConfChangeRemoveNode', nodeId: from }]) };
  return undefined;
}

/** A move that has begun. While the new replica is still a learner, nothing says which replica it replaces. */
export interface BegunMove {
  readonly from: NodeId | undefined;
  readonly to: NodeId;
}

/** Returns the move that the region's newest configuration shows to be half done, if there is one. */
export function begunMove({ nodes }: Frame): BegunMove | undefined {
  const { conf, member } = nodes.reduce((newest, node) => (node.applied > newest.applied ? node : newest));
  const { voters, votersOutgoing, learners } = conf;
  // Replica IDs grow, so the replica that a move has added has the highest.
  const [to] = member?.info?.members.toSorted(([, a], [, b]) => b - a)[0] ?? [];
  const [from] = [...votersOutgoing.filter((id) => !voters.includes(id)), ...learners];
  if (to === undefined || from === undefined) return undefined;
  return { from: learners.includes(to) ? undefined : from, to };
}
