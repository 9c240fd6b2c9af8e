/** The steps in which members and leadership move, each read off what the region has reported: so a step that is asked for twice is done once. */
import type { NodeId } from '#raft';
import type { RegionReport } from './reports.ts';

/** Each part only where there is one: who is to be a voter, who to go, who to lead. */
export interface OperatorGoal {
  readonly add?: NodeId;
  readonly remove?: NodeId;
  readonly lead?: NodeId;
}

const PLACEMENT_STEPS = ['learner', 'snapshot', 'promote', 'transfer', 'votes', 'joint', 'remove'] as const;
export type StepName = (typeof PLACEMENT_STEPS)[number];

/** `node`: who is added, promoted, removed or leads next; 0 where a joint configuration is left, or nobody can lead. */
export interface OperatorStep {
  readonly name: StepName;
  readonly node: NodeId;
}

/** All that may be needed, in their order. */
export function stepsOf({ add, remove, lead }: OperatorGoal): readonly StepName[] {
  if (lead !== undefined) return ['transfer'];
  if (add === undefined) return remove === undefined ? ['joint'] : ['transfer', 'remove'];
  return remove === undefined ? ['learner', 'snapshot', 'promote'] : ['learner', 'snapshot', 'transfer', 'votes', 'joint', 'remove'];
}

/** What comes next; undefined: the goal is reached. `canLead`: the node is there to take over. */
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
  const isOwed = add !== undefined && !voters.includes(add);
  if (remove === undefined) return isOwed ? { name: 'promote', node: add } : undefined;
  if (leader === remove) {
    return { name: 'transfer', node: voters.find((node) => node !== remove && !pending.includes(node) && canLead(node)) ?? 0 };
  }
  if (isOwed) return { name: voters.includes(remove) ? 'votes' : 'promote', node: add };
  return isMember(remove) ? { name: 'remove', node: remove } : undefined;
}

/** Who votes once it is done. */
export function votersAfter({ conf: { voters } }: RegionReport, { name, node }: OperatorStep, { remove }: OperatorGoal): readonly NodeId[] {
  const stay = name === 'votes' || name === 'remove' ? voters.filter((voter) => voter !== remove) : voters;
  return name === 'votes' || name === 'promote' ? [...stay, node] : stay;
}

/** By how much the goal itself has raised the count of membership changes so far; more than that is the work of somebody else. */
export function changesBy({ conf: { voters, votersOutgoing, learners } }: RegionReport, { add, remove }: OperatorGoal): number {
  const isThere = add !== undefined && (voters.includes(add) || learners.includes(add));
  const hasVote = add !== undefined && voters.includes(add);
  const isGone = remove !== undefined && !voters.includes(remove) && !learners.includes(remove) && !votersOutgoing.includes(remove);
  const swapped = votersOutgoing.length > 0 ? 2 : 4;
  return (isThere ? 1 : 0) + (hasVote ? (remove === undefined ? 1 : swapped) : 0) + (isGone ? 1 : 0);
}
