/** Answers the question "Why does this node not vote for that candidate?" */

import type { NodeId } from '#raft';
import { NONE, RULES } from '#raft';
import type { Flight, Frame, NodeView } from '#sim';
import { halvesOf, nodeOf, tickOf } from '#sim';
import type { AnyFact, FactOf } from '../frame/fact-types.ts';
import { roleOf } from '../frame/looks.ts';
import { isWriting } from '../step/elections/campaign.ts';
import type { Cause, Check, CheckGroup, Question, WhyNot, WhyNotContext } from './not-checks.ts';
import {
  answerOf,
  check,
  flightBetween,
  flightText,
  isPaper,
  lastArrival,
  linkCheck,
  lookBack,
  unsentCause,
  upCheck,
} from './not-checks.ts';
import { whyNotWords } from './not-words.ts';

type Asked = Extract<Question, { readonly type: 'not-voting' }>;
/** A voter's decision about a vote request. */
type Verdict = FactOf<'VoteCast' | 'VoteRejected' | 'VoteIgnored'>;

export function whyNotVoting(asked: Asked, context: WhyNotContext): WhyNot {
  const { frame, text } = context;
  const words = whyNotWords(text);
  const { node } = asked;
  const candidate = asked.candidate > 0 ? asked.candidate : candidateFor(node, context);
  const title = words.question.voting(node, candidate);
  if (candidate === 0) return { title, reason: 'nobody-stands', answer: words.voting.nobodyStands, checkGroups: [] };
  if (candidate === node) return { title, reason: 'self', answer: words.voting.self(node), checkGroups: [] };
  const candidateNode = nodeOf(frame.nodes, candidate);
  const found = lookBack(context, (each) => verdictIn(each, node, candidate) !== undefined);
  const verdict = found === undefined ? undefined : verdictIn(found, node, candidate);
  // A decision in an earlier election, or in the pre-vote before this one, does not answer the question.
  const isPreVote = verdict?.voteType === 'MsgPreVote';
  const isOutdated =
    found !== undefined &&
    isCampaigning(candidateNode) &&
    (verdictTerm(found) < askedTerm(candidateNode) || (isPreVote && candidateNode.state === 'StateCandidate'));
  if (verdict === undefined || found === undefined || isOutdated) return notAsked(title, node, candidate, context);
  const checkGroups = [voterCheckGroup(verdict, found, context), candidateCheckGroup(candidate, context)].filter(
    (each) => each !== undefined,
  );
  const first = checkGroups[0]?.checks.find((each) => !each.holds);
  if (first !== undefined) return { title, reason: first.reason, answer: first.detail, checkGroups };
  const granted = isPreVote ? words.voting.alreadyPre : words.voting.already;
  return { title, reason: 'already', answer: granted(node, candidate, verdictTerm(found)), checkGroups };
}

function isCampaigning(node: NodeView | undefined): node is NodeView {
  return node?.health === 'up' && (node.state === 'StateCandidate' || node.state === 'StatePreCandidate');
}

/** Returns the term for which a candidate is requesting votes. A pre-candidate asks for the term after its own. */
function askedTerm({ state, term }: NodeView): number {
  return state === 'StatePreCandidate' ? term + 1 : term;
}

/** Returns the other node that campaigns with the highest term, or else the candidate that `node` last decided about, or else 0. */
function candidateFor(node: NodeId, context: WhyNotContext): NodeId {
  const candidates = context.frame.nodes.filter((each) => each.id !== node && isCampaigning(each)).sort((a, b) => b.term - a.term);
  if (candidates[0] !== undefined) return candidates[0].id;
  const last = lookBack(context, ({ facts }) => facts.some((fact) => isVerdict(fact) && fact.node === node));
  return last?.facts.find(isVerdict)?.candidate ?? 0;
}

function isVerdict(fact: AnyFact): fact is Verdict {
  return fact.type === 'VoteCast' || fact.type === 'VoteRejected' || fact.type === 'VoteIgnored';
}

function verdictIn({ facts }: Frame, node: NodeId, candidate: NodeId): Verdict | undefined {
  return facts.filter(isVerdict).find((fact) => fact.node === node && fact.candidate === candidate);
}

/** Returns the term of the vote request that the frame delivers. */
function verdictTerm({ event }: Frame): number {
  return event.type === 'deliver' ? event.flight.message.term : 0;
}

/**
 * Returns the voter's conditions in the order in which the core checks them, with the state at the time of its decision in frame `found`.
 */
function voterCheckGroup(verdict: Verdict, found: Frame, context: WhyNotContext): CheckGroup {
  const { text } = context;
  const words = whyNotWords(text).voting;
  const { node, candidate, term, last, candidateLast } = verdict;
  const asked = verdictTerm(found);
  const at = { frame: found.number };
  const before = nodeOf(context.frameAt(found.number - 1).nodes, node);
  const remaining = verdict.type === 'VoteIgnored' ? verdict.remaining : 0;
  const left = text.screen.millis(remaining * (before === undefined ? context.setup.tick : tickOf(context.setup, before.faults)));
  const lease = remaining === 0 ? words.noLeaseDetail : words.leaseDetail(left, before?.lead ?? 0);
  const stale = verdict.type === 'VoteRejected' && verdict.reason === 'lower-term';
  const up = upCheck(context, nodeOf(context.frame.nodes, node), node);
  const checks: Check[] = [
    // A granted vote stays valid, even if the voter has since crashed or been paused.
    ...(up.holds || verdict.type === 'VoteCast' ? [] : [up]),
    check(true, '', words.asked(node), words.askedAt(found.number), at),
    ...(isPaper(context) ? [] : [check(remaining === 0, 'lease', words.noLease, lease, { rule: 'inLease' })]),
    check(!stale, 'older-term', words.currentTerm, words.currentTermDetail(asked, term), { rule: 'isStale' }),
    freeCheck(verdict, asked, context),
  ];
  const upToDate = RULES.isUpToDate(candidateLast.term, candidateLast.index, last.term, last.index);
  const detail = upToDate ? words.upToDateDetail(candidate, candidateLast, last) : words.behindDetail(candidate, candidateLast, last);
  checks.push(check(upToDate, 'log-behind', words.upToDate, detail, { rule: 'isUpToDate' }));
  if (verdict.type === 'VoteCast') checks.push(...answerChecks(verdict, found, context));
  return { title: whyNotWords(text).groupTitles.node(node), checks };
}

/** Checks that the voter was still free to vote for this candidate in the term `asked`. */
function freeCheck({ node, candidate, vote, term, ...verdict }: Verdict, asked: number, { text }: WhyNotContext): Check {
  const words = whyNotWords(text).voting;
  const laterPre = verdict.voteType === 'MsgPreVote' && asked > term;
  const leader = verdict.type === 'VoteRejected' && verdict.reason === 'leader-known';
  // An ignored request leaves the voter in its old term, whose vote would not count in the request's newer term.
  const effectiveVote = verdict.type === 'VoteIgnored' && asked > term ? 0 : vote;
  const free = RULES.mayVote(effectiveVote, leader ? node : NONE, candidate, laterPre);
  const detail = laterPre
    ? words.preDetail
    : effectiveVote === candidate
      ? words.sameDetail(candidate)
      : free
        ? words.freeDetail(asked)
        : leader
          ? words.leaderDetail(term)
          : words.takenDetail(term, effectiveVote, node);
  // Denying the vote because a leader is known is etcd's rule, so no section of the paper is cited for it.
  return leader ? check(free, 'leader-known', words.free, detail) : check(free, 'already-voted', words.free, detail, { rule: 'mayVote' });
}

/** Checks that a granted vote is durable, and that the reply has reached the candidate. */
function answerChecks(verdict: Verdict, found: Frame, context: WhyNotContext): readonly Check[] {
  const { frame, text } = context;
  const words = whyNotWords(text).voting;
  const { node, candidate } = verdict;
  const term = verdictTerm(found);
  const pre = verdict.voteType === 'MsgPreVote';
  const voter = nodeOf(frame.nodes, node);
  const type = pre ? 'MsgPreVoteResp' : 'MsgVoteResp';
  const matches = ({ message }: Flight) =>
    message.type === type && message.term === term && message.from === node && message.to === candidate;
  const arrived = lastArrival(context, node, candidate, matches, found.number);
  const isSent = lookBack(context, (each) => sendsIn(each, matches), found.number) !== undefined;
  const unsent = isSent ? undefined : (unsentCause(context, node, found) ?? { reason: 'down', detail: words.crashed(node) });
  // A reply that was sent was persisted first, whatever has happened to the disk since.
  const durable = pre || unsent === undefined || voter === undefined || (unsent.reason !== 'down' && !isWriting(voter, term, candidate));
  const flight = flightBetween(frame, node, candidate, [type], matches);
  const link = linkCheck(context, node, candidate, [type]);
  const lost = link.holds ? { reason: 'lost', detail: words.notArrived(candidate) } : link;
  const missing = flight === undefined ? (asWriting(unsent) ?? lost) : flightText(context, flight);
  const writing = durable ? words.durableDetail : unsent?.reason === 'disk' ? words.writing(node) : missing.detail;
  return [
    check(durable, missing.reason, words.durable, writing, { rule: 'waitsForDisk' }),
    check(arrived !== undefined, missing.reason, words.arrived, arrived === undefined ? missing.detail : words.arrivedAt(arrived.number), {
      frame: arrived?.number ?? 0,
    }),
  ];
}

function sendsIn({ flights, number }: Frame, matches: (flight: Flight) => boolean): boolean {
  return flights.some((flight) => flight.sentIn === number && matches(flight));
}

/** Renames the reason 'disk' to 'writing', which the answers about votes use. */
function asWriting(cause: Cause | undefined): Cause | undefined {
  return cause?.reason === 'disk' ? { ...cause, reason: 'writing' } : cause;
}

/** Builds the answer for a node that has not decided about a request from this candidate in the current election. */
function notAsked(title: string, node: NodeId, candidate: NodeId, context: WhyNotContext): WhyNot {
  const { frame, text } = context;
  const words = whyNotWords(text).voting;
  const candidateNode = nodeOf(frame.nodes, candidate);
  const stands = isCampaigning(candidateNode);
  const detail = stands
    ? words.standsFor(candidate, askedTerm(candidateNode), candidateNode.state === 'StatePreCandidate')
    : words.nobodyStands;
  const flight = flightBetween(frame, candidate, node, ['MsgVote', 'MsgPreVote']);
  const link = linkCheck(context, candidate, node, [candidateNode?.state === 'StatePreCandidate' ? 'MsgPreVote' : 'MsgVote']);
  const where = flight === undefined ? (link.holds ? notAskedYet(node, candidate, context) : link) : flightText(context, flight);
  const checks = [
    check(stands, 'nobody-stands', words.stands, detail),
    upCheck(context, nodeOf(frame.nodes, node), node),
    check(false, where.reason, words.asked(node), where.detail),
  ];
  const checkGroups = [{ title: whyNotWords(text).groupTitles.node(node), checks }, candidateCheckGroup(candidate, context)].filter(
    (each) => each !== undefined,
  );
  return answerOf(title, checkGroups, { reason: 'not-asked', answer: words.notAsked(candidate, node) });
}

/**
 * Explains why no request is in flight on an open link. It may be lost, or the candidate may still be persisting its own vote, which it
 * does before it sends requests.
 */
function notAskedYet(node: NodeId, candidate: NodeId, context: WhyNotContext): Cause {
  const words = whyNotWords(context.text).voting;
  const starts = ({ facts }: Frame): boolean =>
    facts.some((fact) => (fact.type === 'BecameCandidate' || fact.type === 'BecamePreCandidate') && fact.node === candidate);
  const started = lookBack(context, starts);
  const request = started?.facts.findLast((fact) => fact.type === 'VoteRequested' && fact.to === node);
  const notAsked = { reason: 'not-asked', detail: words.notAsked(candidate, node) };
  if (started === undefined || request?.type !== 'VoteRequested') return notAsked;
  const term = request.voteType === 'MsgPreVote' ? request.term + 1 : request.term;
  const matches = ({ message }: Flight): boolean =>
    message.type === request.voteType && message.from === candidate && message.to === node && message.term === term;
  if (lookBack(context, (each) => sendsIn(each, matches), started.number) !== undefined)
    return { reason: 'lost', detail: words.noReply(candidate, node) };
  return asWriting(unsentCause(context, candidate, started)) ?? notAsked;
}

function candidateCheckGroup(candidate: NodeId, { frame, text }: WhyNotContext): CheckGroup | undefined {
  const words = whyNotWords(text);
  const node = nodeOf(frame.nodes, candidate);
  if (node === undefined) return undefined;
  const title = words.groupTitles.candidate(candidate);
  if (!isCampaigning(node)) {
    return { title, checks: [check(false, 'moved', words.voting.stands, words.voting.moved(candidate, text.screen.role[roleOf(node)]))] };
  }
  const granted = new Set(node.votes.filter((vote) => vote.granted).map((vote) => vote.id));
  const halves = halvesOf(node.conf, (id) => granted.has(id));
  const enough = halves.every((half) => half.have.length >= half.needed);
  return {
    title,
    checks: [check(enough, 'votes', words.voting.votes(candidate), words.voting.votesDetail(halves), { rule: 'quorumSize' })],
  };
}
