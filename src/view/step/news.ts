/** Keeps the marks in step with the headline: a full tally stays for as long as its headline, and a response leaves with its own. */

import { type Frame, nodeOf, type VirtualTime } from '#sim';
import { type Mark, marksOf } from './mark.ts';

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
