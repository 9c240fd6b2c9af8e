/** Leader election, CheckQuorum and leadership transfer. */

import { decides, type Frame, type Happening, halvesOf, leaderOf, type NodeView } from '#sim';
import { type Clauses, type Context, factOf, say, sentences, withBrief } from '../context.ts';
import { type MessageNarrators, narrateDelivery } from '../delivery.ts';
import { isTraced } from '../programs/trace.ts';
import type { StepGroup, Topic } from '../topic.ts';
import { narrateCampaign, narrateWin } from './campaign.ts';
import { failedCandidacies } from './failed-election.ts';
import { electionMarks } from './marks.ts';
import { narrateTimeoutNow, narrateTransfer, withTransfer } from './transfer.ts';
import { narrateVoteAnswer, narrateVoteRequest } from './votes.ts';

const MESSAGES: MessageNarrators = {
  MsgVote: narrateVoteRequest,
  MsgPreVote: narrateVoteRequest,
  MsgVoteResp: narrateVoteAnswer,
  MsgPreVoteResp: narrateVoteAnswer,
  MsgTimeoutNow: narrateTimeoutNow,
  MsgTransferLeader: narrateTransfer,
};

export const ELECTIONS: Topic = {
  narrate: (context) => {
    const { type } = context.frame.event;
    if (type === 'timer') return narrateCampaign(context) ?? narrateLostQuorum(context);
    if (type !== 'stored') return narrateDelivery(context, MESSAGES);
    if (factOf(context, 'BecameLeader') !== undefined) return narrateWin(context, context.id);
    return factOf(context, 'BecameCandidate') && narrateCampaign(context);
  },
  amend: (context, clauses) => {
    const own = withBrief(clauses, 'step-down', stepDownText(context));
    if (isTraced(context.frame)) return own;
    return { ...withTransfer(context, own), details: sentences(context, clauses.details, timerText(context)) };
  },
  marks: electionMarks,
  summaries: {
    candidate: candidatesSummary,
    // The step at which the reply leaves may be about the disk write that released it.
    vote: ({ text, first: { node, other, term } }) => text.events.votes(node, other, term),
    'split-vote': ({ headline, first }) => headline.splitVote(first.term),
    'no-majority': failedElectionsSummary,
  },
};

function candidatesSummary({ run, headline, ids, last: { term, frame } }: StepGroup): string | undefined {
  if (failedCandidacies(run, term - 1, frame).length > 0) return headline.nextTerm(ids, term);
  return ids.length > 1 ? headline.candidate(ids) : undefined;
}

/** A leader can also step down in an event whose headline is a commit or a discarded write. */
function stepDownText(context: Context): string | undefined {
  const { before, after, id, t, text } = context;
  if (before?.state !== 'StateLeader' || after?.health !== 'up' || after.state === 'StateLeader') return undefined;
  if (after.term > before.term) return t.stepsDown(id, after.term);
  if (factOf(context, 'ConfApplied') && !after.conf.voters.includes(id)) return text.story.headline.noLongerVoter(id);
  return factOf(context, 'QuorumLost') ? text.story.headline.noQuorum(id) : t.stepsDownNoQuorum(id);
}

/** While a majority still follows a leader, the failed elections are those of a few nodes. */
function failedElectionsSummary({ run, headline, first }: StepGroup): string {
  const frame = run.frame(first.frame);
  const leader = followedLeader(frame);
  if (leader === undefined) return headline.noMajority;
  // A node that is cut off can also campaign in terms that the others have long passed.
  const isRival = ({ type, term, frame }: Happening): boolean =>
    type === 'candidate' && frame <= first.frame && (term > leader.term || leaderOf(run.frame(frame))?.term === leader.term);
  const rivals = new Set(run.moments().flatMap(({ parts }) => parts.filter(isRival).map(({ node }) => node)));
  const running = frame.nodes.filter(({ id, health }) => rivals.has(id) && health === 'up').map(({ id }) => id);
  return running.length === 0 ? headline.noMajority : headline.keepsCampaigning(running, leader.id);
}

/** Returns the leader, if a majority of the voters are running and still in its term. */
function followedLeader(frame: Frame): NodeView | undefined {
  const leader = leaderOf(frame);
  const followers = frame.nodes.filter(({ health, term }) => health === 'up' && term === leader?.term).map(({ id }) => id);
  return leader && decides(halvesOf(leader.conf, (id) => followers.includes(id))) ? leader : undefined;
}

function narrateLostQuorum(context: Context): Clauses | undefined {
  const {
    t,
    id,
    after,
    text: { reasons },
  } = context;
  return factOf(context, 'QuorumLost') && say(t.stepsDownNoQuorum(id), reasons.quorumLost(), after && reasons.quorumLostSo(after.term));
}

/** From the leader of its term. */
const HEARD: ReadonlySet<string> = new Set(['MsgApp', 'MsgHeartbeat', 'MsgSnap']);

/** Whether a message has started a follower's election timer again: the commonest question of those who write a Raft. */
function timerText(context: Context): string | undefined {
  const { before, after, frame, text } = context;
  if (frame.event.type !== 'deliver' || before?.health !== 'up' || after?.state !== 'StateFollower' || !after.promotable) return undefined;
  if (frame.handled !== undefined) {
    const isReset = frame.handled.some((call) => call.problem === undefined && call.setsElectionTimer === true);
    return isReset ? text.reasons.timerReset() : text.reasons.timerContinues();
  }
  const { type, term } = frame.event.flight.message;
  const asked = type === 'MsgVote' && factOf(context, 'VoteCast') === undefined;
  if (before.term < after.term) return text.reasons.timerReset();
  if (asked) return text.reasons.timerContinues();
  const heard = term === after.term && HEARD.has(type);
  return heard || type === 'MsgVote' || before.state !== 'StateFollower' ? text.reasons.timerReset() : undefined;
}
