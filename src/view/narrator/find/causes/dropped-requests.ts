/** Finds a candidate that came before the winner of its term, and that the user's drops left without a majority. */
import type { NodeId } from '#raft';
import { acceptsLog, Channels, type Flight, type FrameNumber, isMajorityFor, type NodeView, nodeOf } from '#sim';
import { isVoter } from '../../../network/reach.ts';
import type { NarratedRun } from '../../../step/run.ts';
import type { Leadership } from '../../../summary/facts.ts';
import { wasDropped } from '../../../summary/losses.ts';
import { lossesBetween } from '../../../summary/summary.ts';

interface DroppedRequests {
  readonly candidate: NodeId;
  readonly isPreVote: boolean;
  /** None of its requests was left to reach a voter. */
  readonly areAll: boolean;
}

/** Only messages that were dropped after the step `from` count. The candidate need not have won without the drops. */
export function droppedRequestsOf(run: NarratedRun, from: FrameNumber, winner: Leadership): DroppedRequests | undefined {
  const isRivalRequest = ({ message: { type, term, from: sender } }: Flight): boolean =>
    (type === 'MsgVote' || type === 'MsgPreVote') && term === winner.term && sender !== winner.node;
  const requests = lossesBetween(run, from, winner.frame)
    .filter(wasDropped)
    .map(({ flight }) => flight)
    .filter(isRivalRequest);
  const rounds = [...new Set(requests.map(({ sentIn }) => sentIn))].map((step) => requests.filter(({ sentIn }) => sentIn === step));
  return rounds.map((round) => thwartedRound(run, round, winner)).find((thwarted) => thwarted !== undefined);
}

/** `dropped` are requests that one candidate sent in one step. */
function thwartedRound(run: NarratedRun, dropped: readonly Flight[], winner: Leadership): DroppedRequests | undefined {
  const { message, sentIn } = dropped[0] as Flight;
  const frame = run.frame(sentIn);
  const channels = new Channels(frame, run.setup());
  const candidate = nodeOf(frame.nodes, message.from) as NodeView;
  const isPreVote = message.type === 'MsgPreVote';
  if (nodeOf(frame.nodes, winner.node)?.state !== 'StateFollower') return undefined;
  const others = frame.nodes.filter(({ id }) => id !== candidate.id && isVoter(candidate.conf, id));
  const wasDeprived = ({ id }: NodeView): boolean => dropped.some((request) => request.message.to === id);
  const asked = others.filter((voter) => !wasDeprived(voter) && channels.carries(candidate, voter, message.type));
  const wouldGrant = (voter: NodeView): boolean =>
    acceptsLog(voter, candidate) && channels.carries(voter, candidate, isPreVote ? 'MsgPreVoteResp' : 'MsgVoteResp');
  const hasEnough = (voters: readonly NodeView[]): boolean => isMajorityFor(candidate, [candidate, ...voters.filter(wouldGrant)]);
  if (hasEnough(asked) || !hasEnough([...asked, ...others.filter(wasDeprived)])) return undefined;
  return { candidate: candidate.id, isPreVote, areAll: asked.length === 0 };
}
