/** Recognises a leader that PreVote has not protected. In etcd, a node that hears its leader denies a pre-vote only with CheckQuorum. */
import type { NodeId } from '#raft';
import { type ClusterSetup, type Frame, hasMajority, ignoresRivals, leaderOf, type NodeView, nodeIn, nodeOf } from '#sim';
import type { Claim } from '../expect.ts';
import type { RunState } from './actual.ts';

interface Deposal {
  readonly leader: NodeId;
  /** The node that has won its pre-vote. */
  readonly candidate: NodeId;
}

/** Returns undefined unless a claim about the leader has ceased to hold because of an election that CheckQuorum would have prevented. */
export function leaderDeposedByPreVote(claim: Claim, { frames, cluster, who }: RunState): Deposal | undefined {
  if (!cluster.preVote || ignoresRivals(cluster) || !isAboutLeader(claim)) return undefined;
  const lastHeld = frames.findLastIndex((frame) => claim(frame, who, cluster));
  const [before, after] = [frames[lastHeld], frames[lastHeld + 1]];
  // The named node can still act as the leader after another has won.
  const named = claim.subject?.node && nodeOf(before?.nodes, who(claim.subject.node));
  const leader = named?.state === 'StateLeader' ? named : before && leaderOf(before);
  if (leader === undefined || nodeOf(after?.nodes, leader.id)?.health !== 'up') return undefined;
  const election = frames.find(({ nodes }) => nodes.some(({ term }) => term > leader.term));
  if (election === undefined || election.number > lastHeld + 1) return undefined;
  const candidate = nodeOf(frames[election.number - 1]?.nodes, nodeIn(election));
  if (candidate?.state !== 'StatePreCandidate') return undefined;
  const preVote = lastPreVote(frames.slice(0, election.number), candidate.id);
  const grantors = preVote.filter((frame) => grantsDespiteLeader(frame, candidate, leader, cluster)).map(nodeIn);
  const winsWithoutThem = hasMajority(candidate.conf, (id) => id !== leader.id && !grantors.includes(id));
  return grantors.length === 0 || winsWithoutThem ? undefined : { leader: leader.id, candidate: candidate.id };
}

function isAboutLeader({ subject }: Claim): boolean {
  const { keyword = '', operands = [] } = subject ?? {};
  return ['leader', 'established', 'node'].includes(keyword) || operands.some(({ text }) => /\b(?:leader|role)\b/.test(text));
}

/** Returns the frames since the node last asked for pre-votes. */
function lastPreVote(frames: readonly Frame[], id: NodeId): readonly Frame[] {
  const asks = (frame: Frame): boolean => nodeIn(frame) === id && frame.facts.some(({ type }) => type === 'BecamePreCandidate');
  return frames.slice(frames.findLastIndex(asks));
}

/** True if, in this frame, a follower grants the candidate its pre-vote although it has missed at most one heartbeat of the leader. */
function grantsDespiteLeader(frame: Frame, candidate: NodeView, leader: NodeView, { heartbeatTick, electionTick }: ClusterSetup): boolean {
  const voter = nodeOf(frame.nodes, nodeIn(frame));
  const hearsLeader = voter?.lead === leader.id && voter.electionElapsed < Math.min(2 * heartbeatTick, electionTick);
  return hearsLeader && frame.facts.some((fact) => fact.type === 'VoteCast' && fact.candidate === candidate.id);
}
