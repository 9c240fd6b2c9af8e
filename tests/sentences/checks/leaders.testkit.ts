/** The checks of claims about leaders and elections. */
import { winsOf } from '../changes-oracle.testkit.ts';
import { lastEntryOf, leads, runs } from '../evidence.testkit.ts';
import { areSame, at, eachNode, exchanges, isCut, isDropped, isMajority, isNewer, stepsOf } from './shared.testkit.ts';

const latestWin = (run, id) => run.leaders.findLast(({ node }) => node === id);
const leadsAfterWin = (run, id) => leads(run.node(id)) && run.leading[0].term === run.node(id).term;
const leadsTerm = (run, id, term) => leads(run.node(id)) && run.node(id).term === term;
const hasNoWinner = (run, term) => !run.leaders.some((leader) => leader.term === term);

/** The check of each way in which a leadership can end. `after` is the node at that step. */
const ENDS = {
  crash: ({ after }) => after.health === 'down',
  stop: ({ after }) => after.health === 'stopped',
  'later-term': ({ after, frame }, { term, by }) => after.term === term && (by === 0 || frame.event.flight.message.from === by),
  transfer: ({ run, after }) =>
    run.campaigns.some((each) => each.startedBy === after.id && each.term === after.term && run.hasWon(each.node, each.term)),
  'no-quorum': ({ frame }) => frame.facts.some(({ type }) => type === 'QuorumLost'),
  removed: ({ after }) => !after.conf.voters.includes(after.id),
  other: ({ after }) => after.health === 'up',
};

const endingOf = (run, { node, ended }) => ({ run, frame: run.frames[ended], after: run.node(node, ended) });

function isLeadership(run, leader, { node, term, end }) {
  if (leader.node !== node || leader.term !== term) return false;
  return end === undefined || leader.ended === undefined ? end === leader.ended : ENDS[end.cause](endingOf(run, leader), end);
}

/** Makes a check that the claim's node has stepped down in the range, in this way. */
const steppedDown =
  (cause) =>
  (run, { node, term, sender }) =>
    run.leaders.some((leader) => {
      const ending = leader.node === node && leader.ended > run.from && endingOf(run, leader);
      return ending && ENDS.other(ending) && ENDS[cause](ending, { term, by: sender });
    });

const lostCampaigns = (run, id) =>
  run.campaigns.filter(({ node, term, isPreVote }) => node === id && (isPreVote || !run.hasWon(node, term)));
const DENIALS = {
  'outdated-log': ({ reason }) => reason === 'log-behind',
  'has-leader': ({ type, reason }) => type === 'VoteIgnored' || reason === 'leader-known',
  'already-voted': ({ reason }) => reason === 'already-voted',
};

function hasLost(run, { campaigns: { node, terms, preVotes, denial } }) {
  const lost = lostCampaigns(run, node);
  const lostTerms = lost.filter(({ isPreVote }) => !isPreVote).map(({ term }) => term);
  const denials = run.factsOf('VoteRejected', 'VoteIgnored').filter(({ fact }) => fact.candidate === node);
  return (
    terms.every((term) => lostTerms.includes(term)) &&
    (terms.length === 0 || terms.at(-1) === lostTerms.at(-1)) &&
    lost.length - lostTerms.length >= preVotes &&
    (denial === undefined || (terms.length + preVotes === 1 && denials.some(({ fact }) => DENIALS[denial](fact))))
  );
}

const candidaciesIn = (run, term) => run.campaigns.filter((each) => !each.isPreVote && each.term === term);
const failedTerms = (run) =>
  [...new Set(run.campaigns.flatMap(({ term, isPreVote }) => (isPreVote ? [] : term)))].filter((term) => hasNoWinner(run, term));

/** Returns the terms after the last leader's in which nodes have campaigned, except the one that is still open. */
export function failedSinceLeader(run) {
  const lastLed = Math.max(0, ...run.leaders.map(({ term }) => term));
  const latest = Math.max(...run.last.nodes.map(({ term }) => term));
  return failedTerms(run)
    .filter((term) => term > lastLed && term < latest)
    .sort((a, b) => a - b);
}

function ledThroughout(run, { node }) {
  const start = run.commands.find(({ step }) => step > run.from)?.step ?? run.from;
  return run.frames.slice(start).every(({ nodes }) => leads(nodes[node - 1]));
}

function hasVotes(run, { node, term }) {
  const { won } = run.leaders.find((leader) => leader.node === node && leader.term === term);
  const hasVoted = (voter) => run.frames.some(({ nodes }) => nodes[voter - 1]?.term === term && nodes[voter - 1].vote === node);
  return won > run.from && isMajority(run.node(node, won).conf, hasVoted);
}

const hasLostTerm = (run, id, term) => candidaciesIn(run, term).some(({ node }) => node === id) && !run.hasWon(id, term);
const wasDropped = (type) => (run, _, term) =>
  hasNoWinner(run, term) && run.losses.some((loss) => isDropped(loss) && loss.message.term === term && loss.message.type === type);

const FAILURES = {
  'split-vote': (run, nodes, term) => {
    const couldWin = ({ node, step }) =>
      isMajority(run.node(node, step).conf, (id) => exchanges(at(run, step), run.node(node, step), run.node(id, step), 'MsgVote'));
    const contenders = candidaciesIn(run, term).filter(couldWin);
    const hasRivals = run.factsOf('VoteRejected').some(({ fact }) => fact.reason === 'already-voted' && fact.term === term);
    return nodes.every((id) => contenders.some(({ node }) => node === id)) && hasNoWinner(run, term) && hasRivals;
  },
  'no-majority': (run, nodes, term) => nodes.every((id) => hasLostTerm(run, id, term)),
  'dropped-request': wasDropped('MsgVote'),
  'dropped-vote': wasDropped('MsgVoteResp'),
  'outdated-log': (run, [id], term) => {
    const isBehind = ({ node, step }) =>
      node === id &&
      isMajority(run.node(id, step).conf, (voter) => isNewer(lastEntryOf(run.node(voter, step)), lastEntryOf(run.node(id, step))));
    return hasLostTerm(run, id, term) && candidaciesIn(run, term).some(isBehind);
  },
};

function isStale(run, { node, term, laterTerm }) {
  const winner = run.leaders.find((leader) => leader.term === laterTerm);
  const hasMovedOn = (voter) => run.node(voter).term >= laterTerm;
  return (
    leadsTerm(run, node, term) && runs(run.node(node)) && laterTerm > term && isMajority(run.node(winner.node, winner.won).conf, hasMovedOn)
  );
}

function hadForgotten(run, { node, winner }) {
  const { step } = run.factsOf('LeaderForgotten').findLast((each) => each.node === node);
  const hasVoted = run.factsOf('VoteCast').some((each) => each.node === node && each.step > step && each.fact.candidate === winner);
  return hasVoted && (run.setup.checkQuorum || run.setup.leaderStickiness);
}

const isLeader = (run, { node }) => leads(run.node(node));

export const LEADER_CHECKS = {
  rejoined: (run, { nodes, leader }) =>
    run.leader.id === leader &&
    run.leaders.at(-1).won <= run.from &&
    nodes.every((id) => run.node(id, run.from).lead === 0 && run.node(id).lead === leader),
  'kept-term': (run, { nodes }) =>
    nodes.every((id) => run.campaigns.findLast(({ node }) => node === id).isPreVote && run.node(id).term <= run.leading[0].term),
  'raised-term': (run, { node }) => {
    const { term } = run.node(node, run.from);
    return (
      run.campaigns.some((each) => each.node === node && each.term === term && !each.isPreVote) &&
      !run.leaders.some((each) => each.term === term && each.won <= run.from)
    );
  },
  elected: (run, { node, term }) => leadsAfterWin(run, node) && run.node(node).term === term,
  reelected: (run, { node }) =>
    leadsAfterWin(run, node) && run.leaders.findLast(({ term }) => term < latestWin(run, node).term).node === node,
  'took-over': (run, { node: id }) =>
    leadsAfterWin(run, id) && run.leaders.some(({ node, term }) => node !== id && term < run.node(id).term),
  'many-leaders': (run, { count, time }) =>
    [run.from, ...[...run.commands, ...run.requests].map(({ step }) => step)].some(
      (since) => run.leaders.filter(({ won }) => won > since).length === count && time === run.last.time - run.frames[since].time,
    ),
  wins: (run, { parts, count, lastTerm }) =>
    winsOf(run).length === count &&
    winsOf(run).at(-1).term === lastTerm &&
    parts.every(({ node, term }) => winsOf(run).some((win) => win.node === node && win.term === term)),
  'win-count': (run, { count }) => winsOf(run).length === count,
  'won-term': (run, { node, term }) => run.hasWon(node, term),
  'stepped-down': steppedDown('other'),

  'led-throughout': ledThroughout,
  leads: isLeader,
  'is-leader': isLeader,
  stayed: (run, claim) =>
    ledThroughout(run, claim) &&
    claim.rivals.every((id) => lostCampaigns(run, id).some(({ isPreVote }) => !isPreVote || !claim.wereCandidates)),
  'not-elected': (run, { nodes }) => {
    // With PreVote, a former leader can campaign without leaving the term that it has won.
    const hasWonInRange = ({ id, term }) => latestWin(run, id)?.term === term && (latestWin(run, id).ended ?? run.to) > run.from;
    return eachNode(run, nodes, (node) => lostCampaigns(run, node.id).length > 0 && !hasWonInRange(node));
  },
  'rival-ignored': (run, { node, leader }) =>
    stepsOf(run).some(
      ({ number, event, facts }) =>
        facts.some(({ type, candidate }) => type === 'VoteIgnored' && candidate === node) && run.node(event.node, number).lead === leader,
    ),
  'forgot-leader': hadForgotten,

  'no-leader-after': (run, { failures }) =>
    run.leader === undefined && (run.isScene ? failedSinceLeader(run).length === failures : failedTerms(run).length >= failures),
  'failed-elections': (run, { count }) => failedSinceLeader(run).length === count,
  'none-elected': (run, { term }) => (run.leaders.at(-1)?.term ?? 0) === term,
  'election-failed': (run, { failure: { cause, nodes, term } }) => FAILURES[cause](run, nodes, term),

  'learned-term': steppedDown('later-term'),
  'handed-over': (run, claim) =>
    steppedDown('other')(run, claim) && run.campaigns.some(({ node, startedBy }) => node === claim.to && startedBy === claim.node),
  'lost-quorum': steppedDown('no-quorum'),
  'left-voters': steppedDown('removed'),

  'voted-for': hasVotes,
  'leader-in-between': (run, { node, term, winner }) =>
    run.hasWon(node, term) &&
    run.frames.some(({ event: { type, flight } }) => {
      const message = type === 'deliver' ? flight.message : {};
      return message.from === node && message.to === winner && message.term === term && (message.entries.length > 0 || message.snapshot);
    }),
  'cut-off-leader': (run, { node, term }) =>
    leadsTerm(run, node, term) &&
    run.leaders.some((leader) => leader.term > term) &&
    !isMajority(run.node(node).conf, (voter) => !isCut(run, node, voter)),
  'paused-leader': (run, { node, term }) => leadsTerm(run, node, term) && run.node(node).paused,
  'stale-leader': isStale,

  leadership: (run, { leadership }) => run.leaders.some((leader) => isLeadership(run, leader, leadership)),
  'leaders-listed': (run, { leaders }) =>
    leaders.length === run.leadersInRange.length &&
    leaders.every((each, position) => isLeadership(run, run.leadersInRange[position], each)),
  'leaders-counted': (run, { first, count, nodes, last }) => {
    const [earliest, ...later] = run.leadersInRange;
    const areNamed = areSame([...new Set(later.map(({ node }) => node))], nodes);
    return isLeadership(run, earliest, first) && later.length === count && areNamed && isLeadership(run, run.leaders.at(-1), last);
  },
  campaigned: hasLost,
  'several-campaigned': (run, { nodes, count }) =>
    nodes.every((id) => lostCampaigns(run, id).length > 0) && nodes.flatMap((id) => lostCampaigns(run, id)).length >= count,
  'failed-terms': (run, { terms }) => terms.every((term) => failedTerms(run).includes(term)),
};
