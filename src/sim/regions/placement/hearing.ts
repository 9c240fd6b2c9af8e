/** What a leader tells placement, read off a frame; and what placement asks of it, as the commands that a person would give. */
import type { ConfChangeSingle, ConfChangeTransition, Index, NodeId } from '#raft';
import type { Command } from '../../command.ts';
import type { Frame, NodeView } from '../../frame.ts';
import { entryAt } from '../../log-view.ts';
import { leaderOf } from '../../role.ts';
import type { StepRequest } from './placement.ts';
import type { RegionReport } from './reports.ts';

/** `since`: the entries up to there have been counted before. Undefined: nobody leads, or who does is frozen or has no snapshot yet. */
export function reportOf(own: Pick<Frame, 'nodes'>, since: Index): (RegionReport & { readonly applied: Index }) | undefined {
  const leader = leaderOf(own);
  const { info } = leader?.member ?? {};
  if (leader === undefined || leader.paused || info === undefined) return undefined;
  const { id, term, conf, applied, pairs } = leader;
  const pending = leader.progress.filter((peer) => peer.id !== id && isBehind(leader, peer)).map((peer) => peer.id);
  return { info, leader: id, term, conf, pending, size: Math.max(1, pairs.size), written: writesIn(leader, since), applied };
}

function isBehind({ log }: NodeView, { state, match }: NodeView['progress'][number]): boolean {
  return state === 'StateSnapshot' || match < log.snapshot.index;
}

function writesIn({ log, applied }: NodeView, since: Index): number {
  let writes = 0;
  for (let index = applied; index > since; index -= 1) {
    const { type, data } = entryAt(log, index) ?? {};
    if (type === 'EntryNormal' && (data?.length ?? 0) > 0) writes += 1;
  }
  return writes;
}

export function commandOf({ leader: node, goal, step }: StepRequest): Command | undefined {
  const change = (changes: readonly ConfChangeSingle[], transition: ConfChangeTransition = 'ConfChangeTransitionAuto') =>
    ({ type: 'conf-change', node, changes, transition, v1: false }) as const;
  const one = (type: ConfChangeSingle['type'], nodeId: NodeId): ConfChangeSingle => ({ type, nodeId });
  switch (step.name) {
    case 'learner':
      return change([one('ConfChangeAddLearnerNode', step.node)]);
    case 'promote':
      return change([one('ConfChangeAddNode', step.node)]);
    case 'transfer':
      return { type: 'transfer-leader', node, to: step.node };
    case 'votes':
      return change(
        [one('ConfChangeAddNode', step.node), one('ConfChangeAddLearnerNode', goal.remove ?? 0)],
        'ConfChangeTransitionJointExplicit',
      );
    case 'joint':
      return change([]);
    case 'remove':
      return change([one('ConfChangeRemoveNode', step.node)]);
    default:
      return undefined;
  }
}
