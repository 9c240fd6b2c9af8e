/** Asking for votes and answering, in sentences: every reason is the core's own, with the numbers that it decided by. */

import type { Message } from '#raft';
import { assertNever, RULES } from '#raft';
import { nodeOf, tickOf } from '#sim';
import type { FactOf } from '../../frame/fact-types.ts';
import type { Clauses, Context } from '../context.ts';
import { factOf, say, sentences } from '../context.ts';
import { narrateHigherTerm } from '../terms.ts';
import { grantedVotes, narrateCampaign, narrateWin } from './campaign.ts';

/** MsgVote and MsgPreVote. */
export function narrateVoteRequest(context: Context, message: Message): Clauses {
  const { t, id, text } = context;
  const cast = factOf(context, 'VoteCast');
  if (cast !== undefined) return narrateCast(context, message, cast);
  const ignored = factOf(context, 'VoteIgnored');
  if (ignored !== undefined) {
    const { before, setup } = context;
    const left = before && setup && text.screen.millis(ignored.remaining * tickOf(setup, before.faults));
    const because = before?.state === 'StateLeader' ? text.reasons.ownLease() : text.reasons.inLease(left);
    return say(t.ignoresVote(id, message.from, message.type === 'MsgPreVote'), because, text.reasons.inLeaseSo(ignored.term));
  }
  const rejected = factOf(context, 'VoteRejected');
  if (rejected === undefined) return say(t.receives(id, context.text.messageName(message.type), message.from));
  return say(
    t.refuses(id, message.from, message.type === 'MsgPreVote'),
    refusalReason(context, rejected, message),
    tally(context, message),
  );
}

function narrateCast(context: Context, message: Message, cast: FactOf<'VoteCast'>): Clauses {
  const { t, id, text, changes } = context;
  const { reasons } = text;
  const { candidate, candidateLast: theirs, last: own } = cast;
  const sound = RULES.isUpToDate(theirs.term, theirs.index, own.term, own.index);
  if (message.type === 'MsgPreVote') {
    const because = sound ? reasons.grantsPre(candidate, theirs, own) : reasons.brokenRule(text.rulebook.rule.isUpToDate.title);
    return say(t.votesPre(id, candidate, message.term), because, reasons.grantsPreSo());
  }
  const again = cast.vote === candidate;
  const may = again || RULES.mayVote(cast.vote, 0, candidate, false);
  if (changes.length > 0 && !(may && sound)) {
    const { changed } = text.rulebook;
    const granted = (again ? reasons.grantsAgain : reasons.grants)(message.term, candidate, theirs, own);
    const reason = may
      ? sentences(context, granted, changed.outdatedLog(candidate, theirs, own))
      : changed.secondVote(message.term, cast.vote, cast.vote === id);
    return say(t.votes(id, candidate, message.term), reason, t.votesSo());
  }
  const because = !may
    ? reasons.brokenRule(text.rulebook.rule.mayVote.title)
    : !sound
      ? reasons.brokenRule(text.rulebook.rule.isUpToDate.title)
      : again
        ? reasons.grantsAgain(message.term, candidate)
        : reasons.grants(message.term, candidate, theirs, own);
  return say(t.votes(id, candidate, message.term), because, t.votesSo());
}

export function refusalReason({ text }: Pick<Context, 'text'>, fact: FactOf<'VoteRejected'>, { term }: Pick<Message, 'term'>): string {
  const { reasons } = text;
  switch (fact.reason) {
    case 'already-voted':
      return reasons.alreadyVoted(fact.term, fact.vote, fact.vote === fact.node);
    case 'leader-known':
      return reasons.leaderKnown(fact.term);
    case 'log-behind':
      return reasons.logBehind(fact.candidate, fact.candidateLast, fact.last);
    case 'lower-term':
      return reasons.questionOld(fact.term, term);
    default:
      return assertNever(fact.reason);
  }
}

/** How far the candidate has come without this vote, if it still stands in that term. */
function tally({ frame, text }: Context, { from, term, type }: Message): string | undefined {
  const candidate = nodeOf(frame.nodes, from);
  const state = type === 'MsgPreVote' ? 'StatePreCandidate' : 'StateCandidate';
  const own = type === 'MsgPreVote' ? term - 1 : term;
  if (candidate?.health !== 'up' || candidate.state !== state || candidate.term !== own) return undefined;
  const [half] = grantedVotes(candidate);
  return half === undefined ? undefined : text.reasons.tallyOf(from, half.have.length, half.needed);
}

/** MsgVoteResp and MsgPreVoteResp. */
export function narrateVoteAnswer(context: Context, message: Message): Clauses {
  const { t, id, before, after, text } = context;
  const { reasons } = text;
  const counted = factOf(context, 'VotesCounted');
  if (counted === undefined || before === undefined || after === undefined) {
    return (
      narrateHigherTerm(context) ??
      say(
        t.tooLate(message.from, before?.state === 'StateLeader' && !message.reject),
        reasons.answerLate[before?.state ?? 'StateFollower'](id),
        reasons.nothingChanges(),
      )
    );
  }
  const voters = before.conf.voters.length;
  if (factOf(context, 'BecameLeader') !== undefined) return narrateWin(context, message.from);
  const campaign = narrateCampaign(context);
  if (campaign !== undefined) return { ...campaign, because: reasons.preVoteWon(counted.granted, voters) };
  if (factOf(context, 'BecameFollower') !== undefined) {
    const isPreVote = before.state === 'StatePreCandidate';
    const effect = sentences(context, reasons.losesSo(after.term), isPreVote ? undefined : reasons.losesEarly());
    return { ...say(isPreVote ? t.losesPreVote(id) : t.loses(id), reasons.loses(counted.rejected, voters)), effect };
  }
  const what = (message.reject ? t.refusalCounted : t.voteCounted)(id, message.from, message.type === 'MsgPreVoteResp');
  const repeated = before.votes.some((vote) => vote.id === message.from) ? reasons.countedBefore(message.from) : undefined;
  return say(what, sentences(context, repeated, reasons.waits(grantedVotes(after), after.state === 'StatePreCandidate')));
}
