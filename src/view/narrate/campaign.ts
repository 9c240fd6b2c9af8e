/** Standing for election, or not, in sentences. */
import type { NodeId, Term } from '#raft';
import type { NodeView } from '#sim';
import { decides, type Half, halvesOf, TICK_PER_MILLE } from '#sim';
import type { Narration, Scene } from './scene.ts';
import { appended, factOf, isFigure2, say, sentNow } from './scene.ts';

/** The frame began an election (by timer, by hand, by a leader's hand-over), or could not; undefined when it did neither. */
export function narrateCampaign(scene: Scene): Narration | undefined {
  const { t, id, after, before } = scene;
  const because = timeoutReason(scene);
  const pre = factOf(scene, 'BecamePreCandidate');
  const candidate = factOf(scene, 'BecameCandidate');
  // A sole voter wins its pre-vote in the same event.
  if (pre !== undefined && candidate === undefined) return say(t.asksFirst(id, pre.term + 1), because, t.asksFirstSo());
  if (candidate !== undefined) {
    if (after?.state === 'StateLeader') return narrateWin(scene, id);
    const reason = before?.state === 'StatePreCandidate' ? t.preVoteWon() : because;
    const effect = after && scene.text.reasons.needsVotes(grantedVotes(after));
    return { ...say(t.stands(id, candidate.term), reason, candidacyText(scene)), effect };
  }
  const barred = factOf(scene, 'Unpromotable');
  if (barred !== undefined) return say(t.cannotStand(id), t.cannotStandBecause[barred.reason]);
  if (factOf(scene, 'CampaignBlocked') !== undefined) return say(t.cannotStand(id), t.campaignBlocked);
  const isIgnored = isFigure2(scene) && scene.frame.event.type === 'command' && before?.state === 'StateLeader';
  if (isIgnored || factOf(scene, 'HupIgnored') !== undefined) return say(t.cannotStand(id), t.alreadyLeads);
  return undefined;
}

/** Returns the votes that a candidate has counted in each half of its configuration. `voter`: one more that it is counting now. */
export function grantedVotes({ conf, votes }: NodeView, voter: NodeId = 0): readonly Half[] {
  return halvesOf(conf, (id) => id === voter || votes.some((vote) => vote.id === id && vote.granted));
}

/** `voter`: the node whose vote decided the election. */
export function narrateWin(scene: Scene, voter: NodeId): Narration {
  const { t, id, before, after, text } = scene;
  const halves = before === undefined ? [] : grantedVotes(before, voter);
  const isAlone = halves.every(({ voters }) => voters.length === 1 && voters[0] === id);
  const reason = decides(halves) ? text.reasons.wins(halves) : text.reasons.winsWithoutMajority(halves);
  const noOp = appended(scene);
  const effect = isFigure2(scene) ? (isAlone ? undefined : t.announces()) : noOp && t.winsSo(isAlone, noOp.from);
  return { ...say(t.wins(id, after?.term ?? 0), isAlone ? t.standsAlone() : reason), effect };
}

/** etcd counts a candidate's own vote, and usually sends its requests, only after the vote is on disk. */
function candidacyText({ frame, id, t }: Scene): string | undefined {
  if (frame.handled !== undefined) return undefined;
  return sentNow(frame, id).some(({ message }) => message.type === 'MsgVote') ? t.standsSo() : t.standsWaits();
}

function timeoutReason({ frame, previous, before, t }: Scene): string | undefined {
  if (frame.event.type !== 'timer' || before === undefined) return undefined;
  const elapsed = Math.round((frame.time - before.asOf) / 1_000);
  const waited =
    before.electionElapsed > 0
      ? Math.max(elapsed, Math.round((before.electionTimeout * before.faults.tickPerMille) / TICK_PER_MILLE.asSetUp))
      : elapsed;
  if (before.state === 'StateFollower') return t.standsBecause(waited);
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
