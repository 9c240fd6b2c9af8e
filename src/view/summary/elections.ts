/** Records who led, and who campaigned without winning. */
import type { AnyFact } from '#node';
import type { NodeId, Term } from '#raft';
import type { FrameNumber } from '#sim';
import { isVoter } from '../network/reach.ts';
import {
  type AtNode,
  type Candidacy,
  countUpTo,
  type Denial,
  knownAt,
  type Leadership,
  type LeadershipEnd,
  type LostCampaigns,
  type Summary,
} from './facts.ts';
import { hasWon, isLeader, type NodeChange, takesHandover } from './node-change.ts';

interface LeadershipRecord extends Omit<Leadership, 'end'> {
  end: LeadershipEnd | undefined;
}

interface Campaign {
  readonly node: NodeId;
  readonly term: Term;
  readonly frame: FrameNumber;
  readonly isPreVote: boolean;
  /** The step of the first denial of each kind. */
  readonly denials: Partial<Record<Denial, FrameNumber>>;
  /** Infinite while it is open. */
  endedAt: FrameNumber;
  /** A round of pre-votes is won when the election starts. */
  isWon: boolean;
}

/** The most telling first. */
const DENIALS: readonly Denial[] = ['outdated-log', 'has-leader', 'already-voted'];

/** A node has at most one open leadership and one open campaign. Both lists ascend by frame. */
export class Elections {
  readonly #leaderships: LeadershipRecord[] = [];
  readonly #campaigns: Campaign[] = [];
  readonly #leading = new Map<NodeId, LeadershipRecord>();
  readonly #campaigning = new Map<NodeId, Campaign>();
  /** The first leader of each term. */
  readonly #wins = new Map<Term, AtNode>();
  /** The elections that TimeoutNow has started, by `handoverKey`. */
  readonly #handovers = new Set<string>();

  add(change: NodeChange): void {
    if (takesHandover(change)) this.#handovers.add(handoverKey(senderOf(change), change.after.id, change.after.term));
    for (const fact of change.frame.facts) this.#addDenial(fact, change.frame.number);
    this.#addLeadership(change);
    this.#addCampaign(change);
  }

  #addLeadership(change: NodeChange): void {
    const { frame, after } = change;
    const open = this.#leading.get(after.id);
    if (open !== undefined && !(isLeader(after) && after.term === open.term)) {
      open.end = endOf(change);
      this.#leading.delete(after.id);
    }
    if (!isLeader(after) || this.#leading.has(after.id)) return;
    const leadership = { node: after.id, term: after.term, frame: frame.number, end: undefined };
    this.#leaderships.push(leadership);
    this.#leading.set(after.id, leadership);
    if (!this.#wins.has(after.term)) this.#wins.set(after.term, leadership);
  }

  #addCampaign(change: NodeChange): void {
    const { frame, after } = change;
    const { id: node, term, state } = after;
    const open = this.#campaigning.get(node);
    const isPreVote = state === 'StatePreCandidate';
    const isCampaigning = after.health === 'up' && (isPreVote || state === 'StateCandidate');
    const isSame = open?.term === term && open.isPreVote === isPreVote && !frame.facts.some(({ type }) => type === 'BecamePreCandidate');
    if (isCampaigning && isSame) return;
    if (open !== undefined) {
      open.endedAt = frame.number;
      open.isWon = hasWon(change) || (open.isPreVote && isCampaigning && !isPreVote);
      this.#campaigning.delete(node);
    }
    if (!isCampaigning) return;
    const campaign = { node, term, frame: frame.number, isPreVote, denials: {}, endedAt: Number.POSITIVE_INFINITY, isWon: false };
    this.#campaigns.push(campaign);
    this.#campaigning.set(node, campaign);
  }

  #addDenial(fact: AnyFact, frame: FrameNumber): void {
    if (fact.type !== 'VoteRejected' && fact.type !== 'VoteIgnored') return;
    const campaign = this.#campaigning.get(fact.candidate);
    const denial = denialOf(fact);
    if (campaign?.isPreVote === (fact.voteType === 'MsgPreVote') && denial !== undefined) campaign.denials[denial] ??= frame;
  }

  /** A leadership counts as transferred once the target has won the term that ended it. */
  #endAt({ node, end: ended }: LeadershipRecord, to: FrameNumber): LeadershipEnd | undefined {
    const end = knownAt(ended, to);
    if (end?.cause !== 'later-term') return end;
    const winner = knownAt(this.#wins.get(end.term), to);
    return winner && this.#handovers.has(handoverKey(node, winner.node, end.term)) ? { ...end, cause: 'transfer' } : end;
  }

  /** Returns everybody who acted as a leader at some step from `from` to `to`. */
  leadersBetween(from: FrameNumber, to: FrameNumber): readonly Leadership[] {
    return this.#leaderships
      .filter(({ frame, end }) => frame <= to && (end === undefined || end.frame > from))
      .map((leadership) => ({ ...leadership, end: this.#endAt(leadership, to) }));
  }

  latestWinAt(to: FrameNumber): Pick<Leadership, 'term'> | undefined {
    return this.#leaderships[countUpTo(this.#leaderships, to) - 1];
  }

  /** Returns the elections that started after the step `from`, as they stand at `to`. */
  candidaciesBetween(from: FrameNumber, to: FrameNumber): readonly Candidacy[] {
    return this.#campaigns
      .filter(({ frame, isPreVote }) => frame > from && frame <= to && !isPreVote)
      .map(({ node, term, frame, denials }) => ({
        node,
        term,
        frame,
        isWon: knownAt(this.#wins.get(term), to)?.node === node,
        denials: denialsBy(denials, to),
      }));
  }

  /** `latestTerm` is the highest term of any node at `to`. */
  between(from: FrameNumber, to: FrameNumber, latestTerm: Term): Pick<Summary, 'leaders' | 'campaigns' | 'failedTerms'> {
    // A node that crashes before it has saved its term can campaign in that term again.
    const won = new Set(this.#leaderships.slice(0, countUpTo(this.#leaderships, to)).map(({ node, term }) => `${node} ${term}`));
    const hasWonTerm = ({ node, term, isPreVote }: Campaign): boolean => !isPreVote && won.has(`${node} ${term}`);
    const lost = this.#campaigns.filter(
      (campaign) => campaign.frame <= to && campaign.endedAt > from && !(campaign.isWon && campaign.endedAt <= to) && !hasWonTerm(campaign),
    );
    const byNode = new Map<NodeId, Campaign[]>();
    const failedTerms = new Set<Term>();
    for (const campaign of lost) {
      const { node, term, isPreVote } = campaign;
      if (byNode.get(node)?.push(campaign) === undefined) byNode.set(node, [campaign]);
      const hasLeader = knownAt(this.#wins.get(term), to) !== undefined;
      if (!isPreVote && !hasLeader && term < latestTerm) failedTerms.add(term);
    }
    return {
      leaders: this.leadersBetween(from, to),
      campaigns: [...byNode.values()].map((campaigns) => lostCampaigns(campaigns, to)).sort((a, b) => a.node - b.node),
      failedTerms: [...failedTerms].sort((a, b) => a - b),
    };
  }
}

function lostCampaigns(campaigns: readonly Campaign[], to: FrameNumber): LostCampaigns {
  const { node, frame, denials } = campaigns.at(-1) as Campaign;
  const terms = campaigns.filter(({ isPreVote }) => !isPreVote).map(({ term }) => term);
  const denial = campaigns.length === 1 ? denialsBy(denials, to)[0] : undefined;
  return { node, frame, terms, preVotes: campaigns.length - terms.length, denial };
}

function denialsBy(denials: Campaign['denials'], to: FrameNumber): readonly Denial[] {
  return DENIALS.filter((each) => (denials[each] ?? Number.POSITIVE_INFINITY) <= to);
}

function denialOf(fact: Extract<AnyFact, { readonly type: 'VoteRejected' | 'VoteIgnored' }>): Denial | undefined {
  if (fact.type === 'VoteIgnored' || fact.reason === 'leader-known') return 'has-leader';
  if (fact.reason === 'log-behind') return 'outdated-log';
  return fact.reason === 'already-voted' ? 'already-voted' : undefined;
}

function handoverKey(leader: NodeId, target: NodeId, term: Term): string {
  return `${leader} ${target} ${term}`;
}

/** Returns 0 unless the event delivers a message. */
function senderOf({ frame: { event } }: NodeChange): NodeId {
  return event.type === 'deliver' ? event.flight.message.from : 0;
}

function endOf(change: NodeChange): LeadershipEnd {
  return { frame: change.frame.number, cause: causeOf(change), term: change.after.term, by: senderOf(change) };
}

function causeOf({ frame, before, after }: NodeChange): LeadershipEnd['cause'] {
  if (after.health === 'down') return 'crash';
  if (after.health === 'stopped') return 'stop';
  if (frame.facts.some(({ type }) => type === 'QuorumLost')) return 'no-quorum';
  if (after.term !== before.term) return 'later-term';
  return isVoter(after.conf, after.id) ? 'other' : 'removed';
}
