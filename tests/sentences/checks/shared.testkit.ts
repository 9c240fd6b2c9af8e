/** The questions that several checks ask about requests, majorities and links. `run` is the `Evidence` of a range. */

import { entriesOf } from '#sim';
import { healthyLink, linkAt, siteNameOf } from '../changes-oracle.testkit.ts';
import { isSame, lastEntryOf, runs } from '../evidence.testkit.ts';

export const stepsOf = (run) => run.frames.slice(run.from + 1);
export const areSame = (ids, others) => `${ids.toSorted()}` === `${others.toSorted()}`;
export const idsWith = (run, passes) => run.last.nodes.filter(passes).map(({ id }) => id);
export const eachNode = (run, ids, passes) => ids.every((id) => passes(run.node(id)));
/** The evidence as it was at an earlier step, for the checks that read only nodes and links. */
export const at = (run, step) => ({ last: run.frames[step], setup: run.setup, node: (id) => run.node(id, step) });

// Requests.

/** Makes a check of the claim's request. */
export const ofRequest = (passes) => (run, claim) => passes(run, run.request(claim.request), claim);
export const isOk = (run, request) => run.callOf(request)?.result?.ok === true;
export const statusOf = (run, request) => run.callOf(request)?.status;
export const isCommitted = (run, request) => run.commitsOf(request).length > 0;
export const entryOf = (run, request, node) => node && entriesOf(node.log).find((entry) => run.isEntryOf(request, entry));
/** Two equal requests without a client cannot be told apart in a log, and neither can a leader's own proposal to leave joint consensus. */
export function hasTwin(run, { call, kind }) {
  const equals = run.requests.filter((other) => JSON.stringify(other.kind) === JSON.stringify(kind));
  return call === undefined && (equals.length > 1 || (kind.changes?.length === 0 && run.factsOf('AutoLeaveProposed').length > 0));
}
export const isUncommitted = (run, request) => hasTwin(run, request) || !isCommitted(run, request);
export const isInNoLog = (run, request) => hasTwin(run, request) || run.holdersOf(request).length === 0;
/** A node of a later term rejects the message, so that copy does not count. */
export const messagesWith = (run, request) =>
  run.last.flights.flatMap(({ status, message }) =>
    status !== 'lost' && message.type === 'MsgApp' && message.entries.some((entry) => run.isEntryOf(request, entry)) ? message : [],
  );
const canStillArrive = (run, request) => messagesWith(run, request).some(({ term, to }) => term >= run.node(to).term);
export const isDiscarded = (run, request) =>
  hasTwin(run, request) ||
  (isUncommitted(run, request) && isInNoLog(run, request) && !canStillArrive(run, request) && !run.willRetry(request));
export const isEntryCommitted = (run, entry) => run.commits.some((each) => each.byLeader && isSame(each.entry, entry));

export function isRefused(run, request) {
  const isCancelled = request.kind.type === 'change' && run.factsOf('ConfCancelled').length > 0;
  return isCancelled || hasTwin(run, request) || (!isOk(run, request) && !run.wasEverStored(request) && !run.willRetry(request));
}

export function isDoomed(run, request) {
  const excludes = (own) =>
    run.commits.some(({ entry }) =>
      entry.index === own.index ? entry.term !== own.term : entry.index < own.index && entry.term > own.term,
    );
  const copies = run.last.nodes.flatMap((node) => entryOf(run, request, node) ?? []);
  return run.allowsForecast && isUncommitted(run, request) && !run.willRetry(request) && (hasTwin(run, request) || copies.every(excludes));
}

// Majorities.

export const halvesOf = ({ voters, votersOutgoing }) => [voters, votersOutgoing].filter((half) => half.length > 0);
export const isMemberOf = (conf, id) => [...halvesOf(conf).flat(), ...conf.learners].includes(id);
export const isMajority = (conf, counts) => halvesOf(conf).every((half) => 2 * half.filter(counts).length > half.length);
export const isMajorityOfNodes = (run, { conf }, counts) => isMajority(conf, (id) => run.node(id) && counts(run.node(id)));
export const isNewer = (a, b) => a.term > b.term || (a.term === b.term && a.index > b.index);

/** Checks a count such as "2 of 5 voters; a majority is 3" against a node's configuration. */
export function isShare(run, { conf }, counts, halves) {
  const actual = halvesOf(conf).map((voters) => [
    voters.filter((id) => run.node(id) && counts(run.node(id))),
    voters,
    (voters.length >> 1) + 1,
  ]);
  return JSON.stringify(actual) === JSON.stringify(halves.map(({ have, voters, needed }) => [have, voters, needed]));
}

// Links.

export const linkOf = (run, from, to) => linkAt(run, run.last, from, to);
export const longestDelayOf = ({ latency, jitter }) => latency + jitter;
export const isSlowLink = (run, from, to) => longestDelayOf(linkOf(run, from, to)) > longestDelayOf(healthyLink(run, from, to));
/** Sites are named only for exactly their nodes. */
export const areSites = (run, names, ids) =>
  names === undefined ||
  areSame(
    ids,
    run.last.nodes.flatMap(({ id }) => (names.includes(siteNameOf(run, id)) ? id : [])),
  );
export const isCut = (run, a, b) => linkOf(run, a, b).cut === true && linkOf(run, b, a).cut === true;
export const isDropped = ({ lostBy }) => lostBy === 'dropped' || lostBy === 'filter';

export function carries(run, from, to, type) {
  const { cut, hold, loss, drops = [], holds = [] } = linkOf(run, from.id, to.id);
  return !cut && !hold && loss < 1_000 && !drops.includes(type) && !holds.includes(type);
}

export const exchanges = (run, from, to, type) =>
  runs(from) && runs(to) && (from === to || (carries(run, from, to, type) && carries(run, to, from, `${type}Resp`)));
export const mayWin = (run, node) =>
  halvesOf(node.conf).flat().includes(node.id) && isMajorityOfNodes(run, node, (voter) => exchanges(run, node, voter, 'MsgVote'));

/** The node needs a snapshot, and its link or a hold keeps that back. */
export function lacksSnapshot(run, leader, node) {
  const hasSnapshot = (wanted) =>
    run.last.flights.some(({ status, message }) => status === wanted && message.to === node.id && message.type === 'MsgSnap');
  const needsOne = node.term === leader.term && lastEntryOf(node).index < leader.log.snapshot.index;
  // A held snapshot of an earlier leader does not keep this one from sending its own.
  const awaitsHeldOne = hasSnapshot('held') && leader.progress.some(({ id, state }) => id === node.id && state === 'StateSnapshot');
  return needsOne && !hasSnapshot('flying') && (!carries(run, leader, node, 'MsgSnap') || awaitsHeldOne);
}

export const acknowledges = (run, leader) => (node) => exchanges(run, leader, node, 'MsgApp') && !lacksSnapshot(run, leader, node);
