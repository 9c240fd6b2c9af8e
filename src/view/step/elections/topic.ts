/** Leader election, CheckQuorum and leadership transfer. */

import { type Clauses, type Context, factOf, say, sentences } from '../context.ts';
import { type MessageNarrators, narrateDelivery } from '../delivery.ts';
import { isTraced } from '../programs/trace.ts';
import type { Topic } from '../topic.ts';
import { narrateCampaign, narrateWin } from './campaign.ts';
import { electionMarks } from './marks.ts';
import { hasNewerTerm } from './newer-term.ts';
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
  amend: (context, clauses) =>
    isTraced(context.frame)
      ? clauses
      : { ...withTransfer(context, clauses), details: sentences(context, clauses.details, timerText(context)) },
  marks: electionMarks,
  summaries: {
    'pre-candidate': ({ headline, first }) => headline.preCandidate(first.node),
    candidate: ({ headline, ids }) => headline.candidate(ids),
    vote: ({ headline, first }) => headline.vote(first.node, first.other),
    refusal: ({ headline, ids, first }) => headline.refusal(ids, first.other),
    'split-vote': ({ headline, first }) => headline.splitVote(first.term),
    'no-majority': ({ headline }) => headline.noMajority,
    win: ({ run, headline, first: { frame, node, other, have, of } }) => {
      // A row of given logs can start as the leader, without an election.
      if (run.frame(frame).event.type === 'boot') return headline.startsAsLeader(node);
      return other > 0 ? headline.twoLeaders(node) : headline.win(node, have, of);
    },
    'step-down': ({ run, headline, first }) => {
      if (hasNewerTerm(run, first)) return headline.stepDown(first.node, first.term);
      return factOf({ frame: run.frame(first.frame) }, 'QuorumLost') ? headline.noQuorum(first.node) : headline.resigns(first.node);
    },
    transfer: ({ headline, first: { command, node } }) => headline.transfer(command?.type === 'transfer-leader' ? command.to : node),
  },
};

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
