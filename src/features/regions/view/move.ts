/** A member of a region moves to another node as PD moves it: one step at a time, and what comes next is read off the region. */
import type { ConfChangeSingle, ConfChangeTransition, NodeId } from '#raft';
import { type Command, type Frame, leaderOf, nodeOf } from '#sim';

/** In their order. */
export const MOVE_STEPS = ['learner', 'snapshot', 'transfer', 'votes', 'joint', 'remove'] as const;
type MoveStep = (typeof MOVE_STEPS)[number];

interface NextMoveStep {
  readonly step: MoveStep;
  /** Undefined: it happens by itself, or there is no leader to ask. */
  readonly command: Command | undefined;
}

/** Undefined: it has moved. */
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
