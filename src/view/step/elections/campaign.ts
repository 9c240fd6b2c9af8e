/** Standing for election, or not, in sentences. */
import type { NodeId, Term } from '#raft';
import type { NodeView } from '#sim';
import { decides, type Half, halvesOf, TICK_PER_MILLE } from '#sim';
import type { Clauses, Context } from '../context.ts';
import { appended, factOf, isFigure2, say, sentences, sentNow } from '../context.ts';
import { staleLeaderBeside } from './rivals.ts';

/** The frame began an election (by timer, by hand, by a leader's hand-over), or could not; undefined when it did neither. */
export function narrateCampaign(context: Context): Clauses | undefined {
  const { t, id, after, before } = context;
  const because = timeoutReason(context);
  const pre = factOf(context, 'BecamePreCandidate');
  const candidate = factOf(context, 'BecameCandidate');
  // A sole voter wins its pre-vote in the same event.
  if (pre !== undefined && candidate === undefined) return say(t.asksFirst(id, pre.term + 1), because, t.asksFirstSo());
  if (candidate !== undefined) {
    if (after?.state === 'StateLeader') return narrateWin(context, id);
    const reason = before?.state === 'StatePreCandidate' ? t.preVoteWon() : because;
    const effect = after && context.text.reasons.needsVotes(grantedVotes(after));
    const briefs = { candidate: context.text.story.headline.candidate([id]) };
    return { ...say(t.stands(id, candidate.term), reason, candidacyText(context)), effect, briefs };
  }
  const barred = factOf(context, 'Unpromotable');
  if (barred !== undefined) return say(t.cannotStand(id), t.cannotStandBecause[barred.reason]);
  if (factOf(context, 'CampaignBlocked') !== undefined) return say(t.cannotStand(id), t.campaignBlocked);
  const isIgnored = isFigure2(context) && context.frame.event.type === 'command' && before?.state === 'StateLeader';
  if (isIgnored || factOf(context, 'HupIgnored') !== undefined) return say(t.cannotStand(id), t.alreadyLeads);
  return undefined;
}

/** Returns the votes that a candidate has counted in each half of its configuration. `voter`: one more that it is counting now. */
export function grantedVotes({ conf, votes }: NodeView, voter: NodeId = 0): readonly Half[] {
  return halvesOf(conf, (id) => id === voter || votes.some((vote) => vote.id === id && vote.granted));
}

/** `voter`: the node whose vote decided the election. */
export function narrateWin(context: Context, voter: NodeId): Clauses {
  const { t, id, before, after, text } = context;
  const halves = before === undefined ? [] : grantedVotes(before, voter);
  const isAlone = halves.every(({ voters }) => voters.length === 1 && voters[0] === id);
  const reason = decides(halves) ? text.reasons.wins(halves) : text.reasons.winsWithoutMajority(halves);
  const noOp = appended(context);
  const effect = isFigure2(context) ? (isAlone ? undefined : t.announces()) : noOp && t.winsSo(isAlone, noOp.from);
  const emptyEntry = context.changes.includes('no-op-on-election') ? noOp && text.rulebook.changed.emptyEntry(noOp.from) : undefined;
  const term = after?.term ?? 0;
  const stale = after && staleLeaderBeside(context.frame, after);
  const { headline } = text.story;
  return {
    ...say(stale ? t.winsBeside(id, term, stale.id, stale.term) : t.wins(id, term), isAlone ? t.standsAlone() : reason),
    effect: sentences(context, emptyEntry, effect),
    briefs: { win: stale ? headline.twoLeaders(id) : headline.win(id, term) },
  };
}

/** etcd counts a candidate's own vote, and usually sends its requests, only after the vote is on disk. */
function candidacyText({ frame, id, t }: Context): string | undefined {
  if (frame.handled !== undefined) return undefined;
  return sentNow(frame, id).some(({ message }) => message.type === 'MsgVote') ? t.standsSo() : t.standsWaits();
}

function timeoutReason({ frame, previous, before, after, t }: Context): string | undefined {
  if (frame.event.type !== 'timer' || before === undefined) return undefined;
  // In manual mode, the time that the node has waited does not pass on the run's clock.
  if (frame.manual !== undefined) return t.timesOut();
  const elapsed = Math.round((frame.time - before.asOf) / 1_000);
  const waited =
    before.electionElapsed > 0
      ? Math.max(elapsed, Math.round((before.electionTimeout * before.faults.tickPerMille) / TICK_PER_MILLE.asSetUp))
      : elapsed;
  if (before.state === 'StateFollower') return t.standsBecause(waited);
  if (after?.state === 'StatePreCandidate') return t.asksAgainBecause(waited, before.state === 'StatePreCandidate');
  // Where writes take as long as elections nobody ever wins.
  const writing = (previous?.nodes ?? []).filter((voter) => voter.health === 'up' && isWriting(voter, before.term, before.id));
  return t.standsAgainBecause(
    waited,
    writing.map((voter) => voter.id),
  );
}

/** Its vote for the candidate in that term is not on its disk yet. */
export function isWriting({ term, vote, durable }: NodeView, asked: Term, candidate: NodeId): boolean {
  return term === asked && vote === candidate && (durable.term < asked || durable.vote !== candidate);
}
