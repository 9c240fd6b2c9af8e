import type { NodeId } from '#raft';
import { changesIn, entriesOf, type Frame, lastIndexOf, type NodeView } from '#sim';
import { isVoter } from '../../network/reach.ts';
import { lacksMembership } from '../faults/failure-text.ts';

/** Returns the new nodes that wait for somebody to propose them as members. With regions, the placement driver does that by itself. */
export function newcomersOf({ nodes, regions, told }: Frame): readonly NodeId[] {
  if (regions !== undefined || told !== undefined) return [];
  const ids = nodes.filter(isBlank).map(({ id }) => id);
  return ids.filter((id) => !nodes.some((node) => knowsOf(node, id)));
}

function isBlank({ health, incarnation, failure, log }: NodeView): boolean {
  const isWaiting = health === 'up' || incarnation === 0 || lacksMembership(failure);
  return isWaiting && lastIndexOf(log) === 0;
}

/** True if the node has `id` in its configuration, or in a membership change that it has yet to apply. */
function knowsOf({ conf, log, applied }: NodeView, id: NodeId): boolean {
  if (isVoter(conf, id) || conf.learners.includes(id)) return true;
  const pending = entriesOf(log).filter(({ index, type }) => index > applied && type !== 'EntryNormal');
  return pending.some((entry) => changesIn(entry)?.some(({ nodeId }) => nodeId === id));
}
