/** Finds what a node's failed campaigns have done to its term: nothing with PreVote, and without it enough to depose the leader. */
import type { NodeId } from '#raft';
import { isRunning, leaderOf, nodeOf } from '#sim';
import type { Leadership } from '../../summary/facts.ts';
import type { Candidate } from '../claims/claim.ts';
import { currentLeadership, isServing, isSound, type Range } from './range.ts';

/** Names the nodes that were asking for pre-votes before the range, and now follow the leader of that time. */
export function quietReturn(range: Range): Candidate {
  const { run, from, frame } = range;
  const leadership = currentLeadership(range);
  if (leadership === undefined || leadership.frame > from || !isSound(range) || !isServing(range)) return undefined;
  const { node: leader, term } = leadership;
  const nodes = frame.nodes
    .filter((node) => isRunning(node) && node.state === 'StateFollower' && node.lead === leader && node.term === term)
    .filter(({ id, incarnation }) => {
      const earlier = nodeOf(run.frame(from).nodes, id);
      return earlier?.state === 'StatePreCandidate' && earlier.incarnation === incarnation;
    })
    .map(({ id }) => id);
  return nodes.length === 0 ? undefined : { type: 'rejoined', nodes, leader, about: { nodes } };
}

/** Credits PreVote if all these nodes have asked for pre-votes, and none has passed the leader's term. */
export function keptTerm(range: Range, nodes: readonly NodeId[]): Candidate {
  const { run, from, frame } = range;
  const hasKeptTerm = (id: NodeId): boolean => {
    const [earlier, now] = [run.frame(from), frame].map((each) => nodeOf(each.nodes, id));
    return [earlier, now].some((node) => node?.state === 'StatePreCandidate') && (now?.term ?? 0) <= (leaderOf(frame)?.term ?? 0);
  };
  return nodes.length > 0 && isSound(range) && nodes.every(hasKeptTerm) ? { type: 'kept-term', nodes } : undefined;
}

/** Names the node that has deposed the leader with a term which it reached before the range, by elections that no node won. */
export function raisedTerm({ run, from }: Range, { term, end }: Leadership): Candidate {
  if (end?.cause !== 'later-term' || end.frame <= from) return undefined;
  const start = run.frame(from);
  const sender = nodeOf(start.nodes, end.by);
  const isAhead = sender?.state === 'StateCandidate' && sender.term > term && leaderOf(start)?.term === term;
  return isAhead ? { type: 'raised-term', node: end.by } : undefined;
}
