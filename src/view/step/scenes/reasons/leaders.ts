/** The reasons of scenes whose subject is a leader that has taken over, has stepped down or has stayed. */
import type { NodeId, Term } from '#raft';
import { type CommandType, entryAt, type Frame, leaderOf, type NodeView, nodeOf } from '#sim';
import { isRunning } from '../../../network/channels.ts';
import type { Leadership } from '../../../summary/facts.ts';
import type { Loss } from '../../../summary/losses.ts';
import { candidaciesBetween, leadersUpTo, lossesBetween } from '../../../summary/summary.ts';
import {
  couldReachMajority,
  droppedVoteMessage,
  failedElectionText,
  hadOutdatedLog,
  lostCandidacyText,
} from '../../elections/failed-election.ts';
import { writeIn } from '../../entry-names.ts';
import { acknowledgersOf } from '../../outcome/leaders.ts';
import { requestName } from '../../outcome/request-text.ts';
import { carriesEntry } from '../../replication/resent.ts';
import { hasEveryNodeCrashedSince, predecessorOf } from '../findings.ts';
import { absentVoters, isCutOffFromMajority } from './absent-voters.ts';
import { resentCopies } from './lost-messages.ts';
import { type Candidate, interruption, isSound, type SceneScope, twoSentences } from './scope.ts';

export function takeoverReason(scope: SceneScope, winner: Leadership): Candidate {
  const { run, frame, to, text } = scope;
  const predecessor = predecessorOf(run, to, winner);
  const stillLeading = predecessor && predecessor.end === undefined ? nodeOf(frame.nodes, predecessor.node) : undefined;
  if (!isSound(scope)) return replacedLeader(scope, stillLeading);
  const first =
    replacedLeader(scope, stillLeading) ??
    failureOfUsersElection(scope, winner) ??
    powerFailure(scope) ??
    stepDownBeforeWin(scope, predecessor, winner) ??
    failureOfEarlierElection(scope, predecessor, winner);
  const vote = text.scenes.reason.elected(winner.node, winner.term);
  if (first === undefined) return twoSentences(scope, survival(scope) ?? vote, [unknownCommit(scope, winner)]);
  return twoSentences(scope, first, [whyItStays(scope, stillLeading), unknownCommit(scope, winner), survival(scope), vote]);
}

export function stepDownReason({ run, to, text }: SceneScope, { node, end }: Leadership): Candidate {
  const words = text.scenes.reason;
  switch (end?.cause) {
    case 'later-term':
      return end.by === 0 ? undefined : words.laterTerm(node, end.by, end.term);
    case 'transfer':
      return words.handedOver(node, leadersUpTo(run, to).find(({ term }) => term === end.term)?.node ?? 0);
    case 'no-quorum':
      return words.noQuorum(node);
    case 'removed':
      return words.removed(node);
    default:
      return undefined;
  }
}

/** The reason for a leader that has stayed. */
export function leaderReason(scope: SceneScope, rivals: readonly NodeId[]): Candidate {
  const leader = leaderOf(scope.frame);
  if (!isRunning(leader)) return interruption(scope);
  return interruption(scope) ?? deniedRival(scope, rivals) ?? harmlessDrop(scope, leader) ?? countOfVoters(scope, leader);
}

/** Steady writes need no explanation unless a voter is absent. */
export function steadyWritesReason(scope: SceneScope): Candidate {
  const leader = leaderOf(scope.frame);
  if (!isRunning(leader)) return interruption(scope);
  return interruption(scope) ?? harmlessDrop(scope, leader) ?? (absentVoters(scope, leader) && countOfVoters(scope, leader));
}

/** Counts the voters that can acknowledge the leader's entries, and names the others. */
export function countOfVoters(scope: SceneScope, leader: NodeView): Candidate {
  const { run, frame, text } = scope;
  const count = text.outcome.replicates(acknowledgersOf(frame, run.setup(), leader), leader.id);
  return twoSentences(scope, count, [absentVoters(scope, leader)]);
}

/** Says that a node still acts as the leader although another has won a later term. It names a pause or a partition that keeps it so. */
export function replacedLeader(scope: SceneScope, node: NodeView | undefined): Candidate {
  const words = scope.text.scenes.reason;
  if (node === undefined || replacingTerm(scope, node) === undefined) return undefined;
  if (node.paused) return words.pausedLeader(node.id, node.term);
  return isCutOffFromMajority(scope, node) ? words.cutOffLeader(node.id, node.term) : staleLeader(scope, node);
}

/** Like `replacedLeader`, but it names the later term instead of a fault. */
export function staleLeader(scope: SceneScope, node: NodeView): Candidate {
  const term = replacingTerm(scope, node);
  return term === undefined || !isSound(scope) ? undefined : scope.text.story.reason.staleLeader(node.id, node.term, term);
}

/** Returns the latest term that has had a leader, if the node leads an earlier one. */
function replacingTerm({ run, to }: SceneScope, { health, state, term }: NodeView): Term | undefined {
  const latestTerm = Math.max(...leadersUpTo(run, to).map((leader) => leader.term));
  return health === 'up' && state === 'StateLeader' && latestTerm > term ? latestTerm : undefined;
}

// The sentences about a takeover.

const STARTS_ELECTION: ReadonlySet<CommandType> = new Set(['campaign', 'timeout'] as const);

/** Returns the node at which this step's command starts an election; undefined for any other step. */
export function candidateOfCommand({ event }: Frame): NodeId | undefined {
  return event.type === 'command' && STARTS_ELECTION.has(event.command.type) ? event.node : undefined;
}

/** Explains an election that the user has started, and that its candidate has lost. */
function failureOfUsersElection(scope: SceneScope, winner: Leadership): Candidate {
  const { run, summary, from, to, text } = scope;
  const candidacies = candidaciesBetween(run, from, to);
  const startedByUser = summary.commands.flatMap((step) => {
    const candidate = candidateOfCommand(run.frame(step));
    return candidacies.find(({ node, frame }) => node === candidate && frame >= step) ?? [];
  });
  const lost = startedByUser.findLast((candidacy) => !candidacy.isWon && candidacy.term <= winner.term);
  if (lost === undefined) return undefined;
  const ofTerm = candidacies.filter(({ term }) => term === lost.term);
  const isOwnFailure = ofTerm.some(({ isWon }) => isWon) || hadOutdatedLog(run, lost);
  return isOwnFailure ? lostCandidacyText(run, lost, text) : failedElectionText(run, ofTerm, to, text);
}

/** Explains the last election of the scene that nobody won, unless its candidates were merely out of reach of a majority. */
function failureOfEarlierElection(scope: SceneScope, predecessor: Leadership | undefined, winner: Leadership): Candidate {
  const { run, from, to, text } = scope;
  const failed = candidaciesBetween(run, from, to).filter(({ term }) => term > (predecessor?.term ?? 0) && term < winner.term);
  const telling = failed.findLast(
    (candidacy) => couldReachMajority(run, candidacy) || droppedVoteMessage(run, candidacy.term, candidacy.frame, to) !== undefined,
  );
  const ofTerm = failed.filter(({ term }) => term === telling?.term);
  return failedElectionText(run, ofTerm, to, text);
}

function stepDownBeforeWin(scope: SceneScope, predecessor: Leadership | undefined, winner: Leadership): Candidate {
  const ended = predecessor?.end?.frame ?? 0;
  return predecessor !== undefined && ended > scope.from && ended < winner.frame ? stepDownReason(scope, predecessor) : undefined;
}

function powerFailure({ run, to, survivor, text }: SceneScope): Candidate {
  if (survivor?.committed === undefined || !hasEveryNodeCrashedSince(run, survivor.committed.frame, to)) return undefined;
  return text.scenes.reason.powerFailure(requestName(survivor, text));
}

function survival({ survivor, text }: SceneScope): Candidate {
  return survivor && text.scenes.reason.survives(requestName(survivor, text));
}

/** A crash erases the commit index. The paper's leader appends no entry by itself, so only the next write restores that index. */
function unknownCommit({ frame, state, survivor, text }: SceneScope, winner: Leadership): Candidate {
  const leader = nodeOf(frame.nodes, winner.node);
  if (state === undefined || survivor?.entry === undefined || leader === undefined) return undefined;
  return leader.commit < survivor.entry.index ? text.scenes.reason.commitUnknown(leader.id, requestName(survivor, text)) : undefined;
}

/** Says why a replaced leader stays although its heartbeats arrive. */
function whyItStays({ state, text }: SceneScope, leader: NodeView | undefined): Candidate {
  return state?.type === 'stale-leader' && state.leader.id === leader?.id && state.isIgnored ? text.outcome.ignored : undefined;
}

// The sentences about a leader that has stayed.

/** A rival that could not reach a majority would have lost without any denial. */
function deniedRival({ run, summary, text }: SceneScope, rivals: readonly NodeId[]): Candidate {
  const denied = summary.campaigns.find((lost) => rivals.includes(lost.node) && lost.denial !== undefined && couldReachMajority(run, lost));
  return denied && text.summary.elections.campaigned(denied);
}

/** Explains why messages of the leader that the user has dropped started no election. */
function harmlessDrop(scope: SceneScope, leader: NodeView): Candidate {
  const { run, from, to, summary, text } = scope;
  const dropped = lossesBetween(run, from, to).filter(({ flight }) => flight.lostBy === 'dropped' && flight.message.from === leader.id);
  if (dropped.length === 0 || summary.campaigns.length > 0 || !isSound(scope)) return undefined;
  return twoSentences(scope, text.scenes.reason.awaitsTimeout, [resentWrite(scope, leader, dropped)]);
}

function resentWrite(scope: SceneScope, leader: NodeView, dropped: readonly Loss[]): Candidate {
  const entry = dropped.flatMap(({ flight }) => flight.message.entries).at(-1);
  const name = entry && writeIn(entryAt(leader.log, entry.index), scope.text);
  if (entry === undefined || name === undefined) return undefined;
  const copies = dropped.filter(({ flight }) => carriesEntry(flight.message, entry));
  return resentCopies(scope, entry, copies, name);
}
