/** Explains the latency of the steady writes after the user has slowed a disk or a link. */
import type { NodeId } from '#raft';
import { hasMajority, leaderOf, type NodeView, Reach } from '#sim';
import { isVoter } from '../../../network/reach.ts';
import type { Fault } from '../../../summary/facts.ts';
import type { Candidate } from '../../claims/claim.ts';
import { currentLeadership, isServing, type Range } from '../range.ts';

export function paceReason(range: Range): Candidate {
  const { frame, summary, from, state } = range;
  const leader = leaderOf(frame);
  if (leader === undefined || !isServing(range)) return undefined;
  if (!summary.faults.some((fault) => fault.type === 'slow' && fault.nodes.includes(leader.id))) return slowVoters(range, leader);
  const hasStayed = (currentLeadership(range)?.frame ?? frame.number) <= from && summary.campaigns.length === 0;
  return hasStayed && state !== undefined ? { type: 'heartbeats-in-time', leader: leader.id } : undefined;
}

function slowVoters({ run, frame, summary }: Range, leader: NodeView): Candidate {
  const slows = (fault: Fault, id: NodeId): boolean =>
    (fault.type === 'slow' && fault.nodes.includes(id)) ||
    (fault.type === 'delay' && fault.ways.some((way) => way.includes(id) && way.includes(leader.id)));
  const voters = new Reach(frame, run.setup()).acknowledgersOf(leader).flatMap(({ id }) => (isVoter(leader.conf, id) ? id : []));
  const nodes = voters.filter((id) => id !== leader.id && summary.faults.some((fault) => slows(fault, id)));
  const areNeeded = !hasMajority(leader.conf, (id) => voters.includes(id) && !nodes.includes(id));
  return nodes.length === 0 ? undefined : { type: 'slow-voters', nodes, areNeeded };
}
