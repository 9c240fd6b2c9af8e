/** The reasons of scenes whose subject is a new leader, or several. */
import type { NodeId } from '#raft';
import { acceptsLog, type CommandType, type Frame, lastIdOf, type NodeView, nodeOf, termAt } from '#sim';
import {
  couldReachMajority,
  droppedVoteMessage,
  type ElectionFailure,
  electionFailureOf,
  hadOutdatedLog,
  lostCandidacy,
} from '../../../step/elections/failed-election.ts';
import type { Candidacy, Leadership } from '../../../summary/facts.ts';
import { candidaciesBetween } from '../../../summary/summary.ts';
import type { Candidate, Claim } from '../../claims/claim.ts';
import { droppedRequestsOf } from '../causes/dropped-requests.ts';
import { hasEveryNodeCrashedSince, predecessorOf, type SceneScope } from '../news.ts';
import { raisedTerm } from '../pre-votes.ts';
import { isSound } from '../range.ts';
import { statement } from '../state.ts';
import { type Reason, twoSentences } from './choices.ts';
import { fallBefore, fallClaim, fallIn, isHiddenFault, namesFault } from './falls.ts';
import { replacedLeader, stepDown } from './leaders.ts';

/** The candidates that tell an election and its result. */
interface Election {
  readonly staleLeader: Candidate;
  /** Why the stale leader stays. */
  readonly ignored: Candidate;
  readonly usersFailure: Candidate;
  readonly powerFailure: Candidate;
  readonly stepDown: Candidate;
  readonly raisedTerm: Candidate;
  readonly droppedRequests: Candidate;
  readonly earlierFailure: Candidate;
  /** Like `earlierFailure`, unless the winner was the only candidate then. */
  readonly othersFailure: Candidate;
  readonly unknownCommit: Candidate;
  readonly survival: Candidate;
  readonly vote: Claim;
}

/** A leader in between comes first, if it explains how the winner could win. */
export function takeoverReason(scope: SceneScope, winner: Leadership): Reason {
  const interim = isSound(scope) ? interimLeader(scope, winner) : undefined;
  if (interim === undefined) return electionReason(scope, winner);
  const stale = replacedLeader(scope, stillLeading(scope, predecessorOf(scope.run, scope.to, winner)));
  return twoSentences(interim, [stale, fallClaim(fallBefore(scope, winner)), voteFor(winner)]);
}

/** The predecessor's fall comes first, unless it would displace a better sentence. */
function electionReason(scope: SceneScope, winner: Leadership): Reason {
  const predecessor = predecessorOf(scope.run, scope.to, winner);
  if (!isSound(scope)) return replacedLeader(scope, stillLeading(scope, predecessor));
  const election = electionOf(scope, predecessor, winner);
  const [first, ...seconds] = withoutFall(election);
  const fall = fallBefore(scope, winner);
  // The timeout alone says little, so it displaces only the vote and the step-down that followed from it.
  const routine = [election.vote, predecessor?.end?.cause === 'later-term' ? election.stepDown : undefined];
  const kept = fall === undefined || namesFault(fall) ? [] : [first, seconds[0]].filter((each) => each && !routine.includes(each));
  // If a command shows the fault, it matters more why the predecessor has not stepped down.
  const isShown = election.ignored !== undefined && fall !== undefined && !isHiddenFault(fall);
  if (fall === undefined || election.powerFailure !== undefined || isShown || kept.length === 2) return twoSentences(first, seconds);
  return twoSentences(fallClaim(fall), [...kept, ...afterFall(election, predecessor?.node === winner.node)]);
}

/** Explains the latest change among many leaders. The last of them may have fallen too. */
export function manyLeadersReason(scope: SceneScope): Reason {
  const { run, to, winner, summary } = scope;
  if (winner === undefined) return fallClaim(fallIn(scope, summary.leaders.at(-1)), true);
  const fall = fallClaim(fallBefore(scope, winner), true);
  if (fall === undefined) return electionReason(scope, winner);
  return twoSentences(fall, [replacedLeader(scope, stillLeading(scope, predecessorOf(run, to, winner)))]);
}

/** Returns the first sentence of a reason that tells no fall, followed by the choices for its second. */
function withoutFall(election: Election): readonly Claim[] {
  const { staleLeader, usersFailure, powerFailure, stepDown, droppedRequests, earlierFailure, survival, vote } = election;
  const first = staleLeader ?? usersFailure ?? powerFailure ?? stepDown ?? droppedRequests ?? earlierFailure ?? survival ?? vote;
  const seconds = [
    election.ignored,
    first === stepDown ? election.raisedTerm : undefined,
    droppedRequests,
    election.unknownCommit,
    survival,
    first === survival ? undefined : vote,
  ];
  return [first, ...seconds.filter((second) => second !== undefined).filter((second) => second !== first)];
}

/** Returns the choices for the sentence that follows a fall. The step-down goes without saying, unless that node has won again. */
function afterFall(election: Election, hasWonAgain: boolean): readonly Candidate[] {
  const { staleLeader, stepDown, usersFailure, droppedRequests, othersFailure, unknownCommit, survival, vote } = election;
  return [staleLeader, hasWonAgain ? stepDown : undefined, usersFailure, droppedRequests, othersFailure, unknownCommit, survival, vote];
}

function electionOf(scope: SceneScope, predecessor: Leadership | undefined, winner: Leadership): Election {
  const { run, to } = scope;
  const stale = stillLeading(scope, predecessor);
  const earlier = earlierElection(scope, predecessor, winner);
  const earlierFailure = failed(electionFailureOf(run, earlier, to));
  const dropped = droppedRequests(scope, winner);
  return {
    staleLeader: replacedLeader(scope, stale),
    ignored: whyItStays(scope, stale),
    usersFailure: failureOfUsersElection(scope, winner, dropped),
    powerFailure: powerFailure(scope),
    stepDown: stepDownBeforeWin(scope, predecessor, winner),
    raisedTerm: predecessor && raisedTerm(scope, predecessor),
    droppedRequests: dropped,
    earlierFailure,
    othersFailure: earlier.some(({ node }) => node !== winner.node) ? earlierFailure : undefined,
    unknownCommit: unknownCommit(scope, winner),
    survival: survival(scope),
    vote: voteFor(winner),
  };
}

function voteFor({ node, term }: Leadership): Claim {
  return { type: 'voted-for', node, term };
}

function failed(failure: ElectionFailure | undefined): Candidate {
  return failure && { type: 'election-failed', failure };
}

/** Names another node that has led earlier in this scene, if the winner was behind it, and got the missing entries from it. */
function interimLeader({ run, from, summary }: SceneScope, winner: Leadership): Candidate {
  const interim = summary.leaders.findLast(({ term, frame }) => frame > from && term < winner.term);
  if (interim === undefined || interim.node === winner.node) return undefined;
  const [giver, taker] = [interim, winner].map(({ node }) => nodeOf(run.frame(interim.frame - 1).nodes, node));
  const later = nodeOf(run.frame(winner.frame).nodes, winner.node);
  if (giver === undefined || taker === undefined || later === undefined || acceptsLog(giver, taker)) return undefined;
  const last = lastIdOf(giver.log);
  if (termAt(later.log, last.index) !== last.term) return undefined;
  const { node, term } = interim;
  return { type: 'leader-in-between', node, term, winner: winner.node, covers: [`term ${term}`, `follower ${winner.node}`] };
}

function stillLeading({ frame }: SceneScope, predecessor: Leadership | undefined): NodeView | undefined {
  return predecessor !== undefined && predecessor.end === undefined ? nodeOf(frame.nodes, predecessor.node) : undefined;
}

const STARTS_ELECTION: ReadonlySet<CommandType> = new Set(['campaign', 'timeout'] as const);

/** Returns the node at which this step's command starts an election; undefined for any other step. */
export function candidateOfCommand({ event }: Frame): NodeId | undefined {
  return event.type === 'command' && STARTS_ELECTION.has(event.command.type) ? event.node : undefined;
}

/** Explains an election that the user has started, and that its candidate has lost. */
function failureOfUsersElection(scope: SceneScope, winner: Leadership, dropped: Candidate): Candidate {
  const { run, summary, from, to } = scope;
  const candidacies = candidaciesBetween(run, from, to);
  const startedByUser = summary.commands.flatMap((step) => {
    const candidate = candidateOfCommand(run.frame(step));
    return candidacies.find(({ node, frame }) => node === candidate && frame >= step) ?? [];
  });
  const lost = startedByUser.findLast((candidacy) => !candidacy.isWon && candidacy.term <= winner.term);
  if (lost === undefined) return undefined;
  const wasThwarted = lost.term === winner.term && dropped?.type === 'requests-dropped' && dropped.candidate === lost.node;
  if (wasThwarted) return dropped;
  const ofTerm = candidacies.filter(({ term }) => term === lost.term);
  const isOwnFailure = ofTerm.some(({ isWon }) => isWon) || hadOutdatedLog(run, lost);
  return failed(isOwnFailure ? lostCandidacy(run, lost) : electionFailureOf(run, ofTerm, to));
}

/** Returns the candidacies of the last election that nobody won, unless its candidates were merely out of reach of a majority. */
function earlierElection({ run, from, to }: SceneScope, predecessor: Leadership | undefined, winner: Leadership): readonly Candidacy[] {
  const lost = candidaciesBetween(run, from, to).filter(({ term }) => term > (predecessor?.term ?? 0) && term < winner.term);
  const telling = lost.findLast(
    (candidacy) => couldReachMajority(run, candidacy) || droppedVoteMessage(run, candidacy.term, candidacy.frame, to) !== undefined,
  );
  return lost.filter(({ term }) => term === telling?.term);
}

function droppedRequests({ run, from }: SceneScope, winner: Leadership): Candidate {
  const dropped = droppedRequestsOf(run, from, winner);
  return dropped && { type: 'requests-dropped', ...dropped };
}

/** A step-down after the win merely follows from it, unless CheckQuorum has brought it about. */
function stepDownBeforeWin(scope: SceneScope, predecessor: Leadership | undefined, winner: Leadership): Candidate {
  const ended = predecessor?.end?.frame ?? 0;
  return predecessor !== undefined && ended > scope.from && (ended < winner.frame || predecessor.end?.cause === 'no-quorum')
    ? stepDown(scope, predecessor)
    : undefined;
}

function powerFailure({ run, to, survivor }: SceneScope): Candidate {
  if (survivor?.committed === undefined || !hasEveryNodeCrashedSince(run, survivor.committed.frame, to)) return undefined;
  return { type: 'power-failure', request: survivor };
}

function survival({ survivor }: SceneScope): Candidate {
  return survivor && { type: 'only-holder-wins', request: survivor };
}

/** A crash erases the commit index. The paper's leader appends no entry by itself, so only the next write restores that index. */
function unknownCommit({ frame, state, survivor }: SceneScope, winner: Leadership): Candidate {
  const leader = nodeOf(frame.nodes, winner.node);
  if (state === undefined || survivor?.entry === undefined || leader === undefined) return undefined;
  return leader.commit < survivor.entry.index ? { type: 'commit-forgotten', request: survivor, node: leader.id } : undefined;
}

/** Says why a replaced leader stays although its heartbeats arrive. */
function whyItStays({ state }: SceneScope, leader: NodeView | undefined): Candidate {
  return state?.type === 'stale-leader' && state.leader.id === leader?.id && state.isIgnored
    ? statement('old-heartbeats-ignored')
    : undefined;
}
