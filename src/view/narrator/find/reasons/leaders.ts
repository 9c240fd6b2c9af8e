/** The reasons of scenes whose subject is a leader that has stepped down or has stayed. */
import type { AnyFact } from '#node';
import type { NodeId, Term } from '#raft';
import { entryAt, isRunning, lastIndexOf, leaderOf, type NodeView, nodeOf } from '#sim';
import { couldReachMajority } from '../../../step/elections/failed-election.ts';
import { holdsWrite } from '../../../step/entry-names.ts';
import { carriesEntry } from '../../../step/replication/resent.ts';
import type { Leadership } from '../../../summary/facts.ts';
import type { Loss } from '../../../summary/losses.ts';
import { leadersUpTo, lossesBetween } from '../../../summary/summary.ts';
import { type Candidate, type Claim, found } from '../../claims/claim.ts';
import { acknowledgersOf } from '../../range/leader-states.ts';
import { hasNewMargin } from '../margin.ts';
import type { SceneScope } from '../news.ts';
import { keptTerm } from '../pre-votes.ts';
import { isSound } from '../range.ts';
import { rule } from '../state.ts';
import { isSlowFault } from '../time.ts';
import { absencesOf, absentVoters, isMajorityBeyondCuts } from './absent-voters.ts';
import { interruption, type Reason, twoSentences } from './choices.ts';
import { fallClaim, fallIn } from './falls.ts';
import { resentCopies } from './lost-messages.ts';
import { paceReason } from './pace.ts';
import { stalledFollower } from './stalled.ts';

export function stepDownReason(scope: SceneScope, leadership: Leadership): Reason {
  const [first, ...seconds] = found(fallClaim(fallIn(scope, leadership)), stepDown(scope, leadership), keptTail(scope, leadership));
  return twoSentences(first, seconds);
}

/** The paper's leader appends no entry by itself, so its heartbeats leave the uncommitted entries of its predecessor alone. */
function keptTail({ state, frame }: SceneScope, { node }: Leadership): Candidate {
  if (state?.type !== 'extra-entry' || state.holder.id !== node || state.index <= lastIndexOf(state.leader.log)) return undefined;
  return nodeOf(frame.nodes, node)?.lead === state.leader.id ? { type: 'keeps-tail', node, index: state.index } : undefined;
}

/** Gives the recorded cause of a step-down. */
export function stepDown({ run, to }: SceneScope, { node, end }: Leadership): Candidate {
  switch (end?.cause) {
    case 'later-term':
      return end.by === 0 ? undefined : { type: 'learned-term', node, sender: end.by, term: end.term };
    case 'transfer':
      return { type: 'handed-over', node, to: leadersUpTo(run, to).find(({ term }) => term === end.term)?.node ?? 0 };
    case 'no-quorum':
      return { type: 'lost-quorum', node };
    case 'removed':
      return { type: 'left-voters', node };
    default:
      return undefined;
  }
}

/** The reason for a leader that has stayed. `namesAbsent`: the headline has named the voters that it lacks. */
export function leaderReason(scope: SceneScope, rivals: readonly NodeId[], namesAbsent: boolean): Reason {
  const leader = leaderOf(scope.frame);
  if (!isRunning(leader)) return interruption(scope);
  const refusal = deniedRival(scope, rivals) ?? ignoredRival(scope, leader, rivals);
  if (refusal !== undefined) return refusal;
  const margin = harmlessDrop(scope, leader) ?? marginReason(scope, leader, namesAbsent);
  const kept = keptTerm(scope, rivals);
  return kept === undefined ? margin : twoSentences(kept, [absentVoters(scope, leader)]);
}

/** The count of voters is news only if it has changed in the scene. */
export function marginReason(scope: SceneScope, leader: NodeView, namesAbsent: boolean = false): Reason {
  if (hasNewMargin(scope, leader)) return countOfVoters(scope, leader, namesAbsent);
  // Under steady writes a stall comes and goes, and a follower that falls behind has a sentence of its own.
  const stall = scope.summary.steady === undefined ? stalledFollower(scope) : undefined;
  return stall ?? (scope.summary.faults.some((fault) => isSlowFault(fault) && fault.frame > scope.from) ? paceReason(scope) : undefined);
}

/** Counts the voters that can acknowledge the leader's entries, and names the others. */
export function countOfVoters(scope: SceneScope, leader: NodeView, namesAbsent: boolean = false): Reason {
  const { run, frame, state } = scope;
  const count: Claim = { type: 'acknowledgers', leader: leader.id, reached: acknowledgersOf(frame, run.setup(), leader) };
  const absent = namesAbsent ? undefined : absentVoters(scope, leader);
  const absentIds = absencesOf(frame, run.setup(), leader).flatMap(({ nodes }) => nodes);
  // The count includes a stalled follower whose links work, so the two sentences would contradict each other.
  const counted = state?.type === 'leader-alone' ? undefined : stalledFollower(scope, (id) => !absentIds.includes(id));
  if (counted !== undefined) return twoSentences(counted, [absent]);
  // The sentence about a filter is more exact, but it names only one node.
  const onlyAbsentee = stalledFollower(scope, (id) => absentIds.length === 1 && absentIds.includes(id));
  return twoSentences(count, [onlyAbsentee, absent]);
}

/** Says that a node still acts as the leader although another has won a later term. It names a pause or a partition that keeps it so. */
export function replacedLeader(scope: SceneScope, node: NodeView | undefined): Candidate {
  if (node === undefined || replacingTerm(scope, node) === undefined) return undefined;
  if (node.paused) return { type: 'paused-leader', node: node.id, term: node.term };
  return isMajorityBeyondCuts(scope, node) ? { type: 'cut-off-leader', node: node.id, term: node.term } : staleLeader(scope, node);
}

/** Like `replacedLeader`, but it names the later term instead of a fault. */
export function staleLeader(scope: SceneScope, node: NodeView): Candidate {
  const term = replacingTerm(scope, node);
  return term === undefined || !isSound(scope) ? undefined : { type: 'stale-leader', node: node.id, term: node.term, laterTerm: term };
}

/** Returns the latest term that has had a leader, if the node leads an earlier one. */
function replacingTerm({ run, to }: SceneScope, { health, state, term }: NodeView): Term | undefined {
  const latestTerm = Math.max(...leadersUpTo(run, to).map((leader) => leader.term));
  return health === 'up' && state === 'StateLeader' && latestTerm > term ? latestTerm : undefined;
}

// The sentences about a leader that has stayed.

/** A rival that could not reach a majority would have lost without any denial. */
function deniedRival({ run, summary }: SceneScope, rivals: readonly NodeId[]): Candidate {
  const denied = summary.campaigns.find((lost) => rivals.includes(lost.node) && lost.denial !== undefined && couldReachMajority(run, lost));
  return denied && { type: 'campaigned', campaigns: denied };
}

function ignoredRival({ run, from, to }: SceneScope, leader: NodeView, [node, another]: readonly NodeId[]): Candidate {
  if (node === undefined || another !== undefined) return undefined;
  const ignoresIt = (fact: AnyFact): boolean => fact.type === 'VoteIgnored' && fact.candidate === node;
  for (let step = to; step > from; step -= 1)
    if (run.frame(step).facts.some(ignoresIt)) return { type: 'rival-ignored', node, leader: leader.id };
  return undefined;
}

/** Explains why a brief silence of the leader, which the user has caused, started no election. */
function harmlessDrop(scope: SceneScope, leader: NodeView): Reason {
  const { run, from, to, summary } = scope;
  const isLossy = summary.steady === undefined && summary.faults.some(({ type, frame }) => type === 'loss' && frame > from);
  const isOver = summary.faults.length === 0 && !hasNewMargin(scope, leader);
  const isOfUser = ({ flight: { lostBy } }: Loss): boolean =>
    lostBy === 'dropped' || (lostBy === 'chance' ? isLossy : lostBy === 'cut' && isOver);
  const wasPaused = isOver && summary.commands.some((step) => nodeOf(run.frame(step).nodes, leader.id)?.paused);
  const dropped = lossesBetween(run, from, to).filter((loss) => isOfUser(loss) && loss.flight.message.from === leader.id);
  if ((dropped.length === 0 && !wasPaused) || summary.campaigns.length > 0 || !isSound(scope)) return undefined;
  return twoSentences(rule('awaits-timeout'), [resentWrite(scope, leader, dropped)]);
}

function resentWrite(scope: SceneScope, leader: NodeView, dropped: readonly Loss[]): Candidate {
  const entry = dropped.flatMap(({ flight }) => flight.message.entries).at(-1);
  const write = entry && entryAt(leader.log, entry.index);
  if (entry === undefined || !holdsWrite(write)) return undefined;
  const copies = dropped.filter(({ flight }) => carriesEntry(flight.message, entry));
  return resentCopies(scope, entry, copies, write);
}
