/**
 * The steps by which replicas and leadership move. The next step is derived from the region's report, so a repeated request does no harm.
 */
import type { NodeId } from '#raft';
import type { RegionReport } from './reports.ts';

/**
 * The goal of an operator, which is a change to one region: a node that becomes a voter, a node that loses its replica, or a node that
 * becomes the leader. Each is optional.
 */
export interface OperatorGoal {
  readonly add?: NodeId;
  readonly remove?: NodeId;
  readonly lead?: NodeId;
}

const PLACEMENT_STEPS = ['learner', 'snapshot', 'promote', 'transfer', 'votes', 'joint', 'remove'] as const;
export type StepName = (typeof PLACEMENT_STEPS)[number];

/**
 * `node` is the node that the step adds, promotes, removes or makes the leader. It is 0 for leaving a joint configuration, and for a
 * transfer that no node can accept.
 */
export interface OperatorStep {
  readonly name: StepName;
  readonly node: NodeId;
}

/** Returns all the steps that a goal may need, in order. */
export function stepsOf({ add, remove, lead }: OperatorGoal): readonly StepName[] {
  if (lead !== undefined) return ['transfer'];
  if (add === undefined) return remove === undefined ? ['joint'] : ['transfer', 'remove'];
  return remove === undefined ? ['learner', 'snapshot', 'promote'] : ['learner', 'snapshot', 'transfer', 'votes', 'joint', 'remove'];
}

/** Returns the next step, or undefined if the goal has been reached. `canLead` tells whether a node may take over as the leader. */
export function nextStep(
  region: RegionReport,
  { add, remove, lead }: OperatorGoal,
  canLead: (node: NodeId) => boolean,
): OperatorStep | undefined {
  const { leader, pending } = region;
  const { voters, votersOutgoing, learners } = region.conf;
  if (votersOutgoing.length > 0) return { name: 'joint', node: 0 };
  if (lead !== undefined) return leader === lead ? undefined : { name: 'transfer', node: lead };
  const isMember = (node: NodeId) => voters.includes(node) || learners.includes(node);
  if (add !== undefined && !isMember(add)) return { name: 'learner', node: add };
  if (add !== undefined && pending.includes(add)) return { name: 'snapshot', node: add };
  const needsPromotion = add !== undefined && !voters.includes(add);
  if (remove === undefined) return needsPromotion ? { name: 'promote', node: add } : undefined;
  if (leader === remove) {
    return { name: 'transfer', node: voters.find((node) => node !== remove && !pending.includes(node) && canLead(node)) ?? 0 };
  }
  if (needsPromotion) return { name: voters.includes(remove) ? 'votes' : 'promote', node: add };
  return isMember(remove) ? { name: 'remove', node: remove } : undefined;
}

/** Returns the region's voters after a step. */
export function votersAfter({ conf: { voters } }: RegionReport, { name, node }: OperatorStep, { remove }: OperatorGoal): readonly NodeId[] {
  const stay = name === 'votes' || name === 'remove' ? voters.filter((voter) => voter !== remove) : voters;
  return name === 'votes' || name === 'promote' ? [...stay, node] : stay;
}

/**
 * Returns how far the operator's own steps have raised the region's count of membership changes. Any further increase has another cause.
 */
export function changesBy({ conf: { voters, votersOutgoing, learners } }: RegionReport, { add, remove }: OperatorGoal): number {
  const isThere = add !== undefined && (voters.includes(add) || learners.includes(add));
  const hasVote = add !== undefined && voters.includes(add);
  const isGone = remove !== undefined && !voters.includes(remove) && !learners.includes(remove) && !votersOutgoing.includes(remove);
  const swapped = votersOutgoing.length > 0 ? 2 : 4;
  return (isThere ? 1 : 0) + (hasVote ? (remove === undefined ? 1 : swapped) : 0) + (isGone ? 1 : 0);
}
