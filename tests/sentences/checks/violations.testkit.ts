/** The checks of claims about violations, and about how they came about. */
import { isLivenessProperty } from '#sim';
import { hasCommitted, isSame, lastEntryOf } from '../evidence.testkit.ts';
import { hasHappened } from '../violation-events.testkit.ts';
import { isMajority, isNewer } from './shared.testkit.ts';

export const violationsOf = ({ last }, isLiveness) => last.violations.filter(({ property }) => isLivenessProperty(property) === isLiveness);
/** Returns the step at which the voter's vote for the candidate was first seen. */
const voteOf = (run, voter, candidate, term) =>
  run.frames.find(({ nodes }) => nodes[voter - 1]?.term === term && nodes[voter - 1].vote === candidate)?.number ??
  run.factsOf('VoteCast').find(({ node, fact }) => node === voter && fact.candidate === candidate && fact.term === term)?.step;
const winOf = (run, id, term) => run.leaders.findLast((leader) => leader.node === id && (term === undefined || leader.term === term));
const commitOf = (run, index) => run.commits.find(({ entry, byLeader }) => byLeader && entry.index === index);

function wonWith(run, id, term, votes) {
  const { won } = winOf(run, id, term);
  return (
    votes.every((voter) => voteOf(run, voter, id, term) <= won) &&
    [won - 1, won].some((step) => isMajority(run.node(id, step).conf, (voter) => votes.includes(voter)))
  );
}

function areDisjoint(run, { winner, term, votes, other, majority, index }) {
  const commit = index === undefined ? undefined : commitOf(run, index);
  const isOthers = commit
    ? commit.node === other && majority.every((id) => hasCommitted(run.node(id, commit.step), commit.entry))
    : wonWith(run, other, term, majority);
  return isOthers && wonWith(run, winner, term, votes) && !votes.some((id) => majority.includes(id));
}

/** Makes a check of a voter and of the winner that lacked a committed entry, as they were when it voted. */
const ofVote = (passes) => (run, claim) => {
  const { node, winner, index } = claim;
  const { term } = run.last.violations.find(
    (each) => each.property === 'leader-completeness' && each.nodes[0] === winner && each.index === index,
  );
  const step = voteOf(run, node, winner, term);
  return passes({ run, voter: run.node(node, step), candidate: run.node(winner, step), commit: commitOf(run, index) }, claim);
};

export const VIOLATION_CHECKS = {
  harm: (run, { violation }) => run.last.violations.includes(violation) && hasHappened(run, violation),
  excuse: (run, { violation }) => run.last.violations.includes(violation) && violation.expected,
  violated: (run, { properties, isExpected }) => {
    const own = violationsOf(run, isLivenessProperty(properties[0]));
    return properties.every((name) => own.some(({ property }) => property === name)) && (!isExpected || own[0].expected);
  },
  'any-violation': (run, { isViolated }) => run.last.violations.length > 0 === isViolated,
  'disjoint-majorities': areDisjoint,
  'voted-for-both': (run, { node, term, winners }) =>
    winners.every((winner) => run.hasWon(winner, term) && voteOf(run, node, winner, term) > 0),
  'voted-despite-entry': ofVote(({ voter, candidate, commit }, { isOlderTerm }) => {
    const [own, theirs] = [voter, candidate].map(lastEntryOf);
    return hasCommitted(voter, commit.entry) && (isOlderTerm ? theirs.term > own.term : isNewer(own, theirs));
  }),
  'lost-entry-voted': ofVote(({ run, voter, commit }) => {
    const wasCounted = run.node(commit.node, commit.step).progress.find(({ id }) => id === voter.id).match >= commit.entry.index;
    return wasCounted && !hasCommitted(voter, commit.entry);
  }),
  'read-outdated': (run, { node, hasLease, readIndex, other, index }) => {
    const { step } = run.factsOf('ReadServed').findLast((each) => each.node === node && each.fact.index === readIndex);
    const hasCommittedFirst = run.commits.some(
      (each) => each.node === other && each.step <= step && isSame(each.entry, commitOf(run, index).entry),
    );
    return hasCommittedFirst && index > readIndex && (!hasLease || run.setup.leaseReads);
  },
};
