/** Keeps the marks in step with the headline: a full tally stays for as long as its headline, and a response leaves with its own. */

import type { NodeId } from '#raft';
import { type Frame, nodeOf, type VirtualTime } from '#sim';
import { type Mark, marksOf, tally } from './mark.ts';

/** Brings the tallies of an earlier step up to `frame`. A leader goes on counting copies, but it stops counting votes once it has won. */
export function talliesAt(frame: Frame, earlier: readonly Mark[]): readonly Mark[] {
  return marksOf(earlier, 'tally').flatMap(({ node, majority }) => {
    const leader = nodeOf(frame.nodes, node);
    if (leader?.state !== 'StateLeader') return [];
    if (majority.of === 'votes') return tally(node, { ...majority, isPast: true });
    if (majority.of !== 'copies') return [];
    const hasCopy = (voter: NodeId): boolean => leader.progress.some(({ id, match }) => id === voter && match >= majority.index);
    const halves = majority.halves.map((half) => ({ ...half, have: half.voters.filter((id) => half.have.includes(id) || hasCopy(id)) }));
    return tally(node, { ...majority, halves, pending: hasCopy(node) ? undefined : majority.pending });
  });
}

/** Replaces a node's current tally by the one of the headline's step. */
export function withHeldTallies(current: readonly Mark[], ofHeadline: readonly Mark[]): readonly Mark[] {
  const held = marksOf(ofHeadline, 'tally');
  return [...held, ...current.filter(({ shape, node }) => shape !== 'tally' || held.every((tally) => tally.node !== node))];
}

/**
 * True for the response to a request that ended before `newsFrom`, or at a node that has crashed since. A stale or lost result is what a
 * violation is about, and stays. If `newsFrom` is 0, every response stays.
 */
export function isOldResponse(mark: Mark, newsFrom: VirtualTime, { nodes }: Frame): boolean {
  if (mark.shape !== 'request' || mark.call === undefined || mark.arrow !== undefined || newsFrom === 0) return false;
  const hasCrashedSince = mark.state === 'done' && nodeOf(nodes, mark.node)?.health === 'down';
  return hasCrashedSince || (['done', 'failed', 'unknown'].includes(mark.state) && mark.call.endedAt < newsFrom);
}
