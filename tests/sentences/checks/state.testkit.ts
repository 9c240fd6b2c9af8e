/** The checks of claims about what holds at the end of a range. */

import { entriesOf, followsRaft } from '#sim';
import { hasMajority, serverAt } from '../changes-oracle.testkit.ts';
import { entryOn, hasCommitted, isSame, lastEntryOf, leads, runs } from '../evidence.testkit.ts';
import {
  acknowledges,
  areSites,
  carries,
  eachNode,
  exchanges,
  halvesOf,
  idsWith,
  isEntryCommitted,
  isMajority,
  isMajorityOfNodes,
  isMemberOf,
  isNewer,
  isShare,
  isUncommitted,
  linkOf,
  mayWin,
  ofRequest,
} from './shared.testkit.ts';

/** `src/view/narrator/tests/claims.test.ts` checks forecasts by continuing runs. Here they must only be allowed. */
const isForecast = (run) => run.allowsForecast;
/** A rule of Raft may be stated only of a run that follows it. */
const isRule = (run) => followsRaft(run.setup);

const hasNoLeader = (run) => run.leader === undefined;
const isRunningLeader = (run, id) => leads(run.node(id)) && runs(run.node(id));
const isCutOff = (run, node) => !carries(run, run.leader, node, '') && !carries(run, node, run.leader, '');
const holds = (entry) => (node) => isSame(entryOn(node, entry.index), entry);
/** The leader's entries beyond its commit index. */
const openEntries = ({ leader }) => entriesOf(leader.log).filter(({ index }) => index > leader.commit);
/** Makes a check of the leader's entry at the claim's index, which that leader has not committed. */
const ofOpenEntry = (passes) => (run, claim) =>
  openEntries(run).some(
    (entry) => entry.index === claim.index && (claim.write === undefined || isSame(claim.write, entry)) && passes(run, entry, claim),
  );
const entriesAt = (run, index) => run.last.nodes.flatMap((node) => entryOn(node, index) ?? []);
const hasFactInRange = (run, ...types) => run.factsOf(...types).some(({ step }) => step > run.from);

const STATEMENTS = {
  'no-running-leader': hasNoLeader,
  'no-node-leads': hasNoLeader,
  'majority-down': (run) =>
    hasNoLeader(run) && run.last.nodes.filter(runs).every((node) => node.conf.voters.length === 0 || !isMajorityOfNodes(run, node, runs)),
  'majority-cut': (run) => hasNoLeader(run) && !run.last.nodes.some((node) => mayWin(run, node)),
  'not-started': ({ last }) => last.nodes.filter(runs).every(({ conf }) => conf.voters.length === 0),
  joint: ({ leader }) => leader.conf.votersOutgoing.length > 0,
  interrupted: (run) => run.next.event.type === 'command',
  'between-leaders': (run) => serverAt(run, run.last) === undefined && hasMajority(run, run.last),
  'majority-gone': (run) => !hasMajority(run, run.last) && run.leaders.at(-1).won > run.from,
  'no-election': isForecast,
  'no-vote-left': ({ last }) => {
    const term = Math.max(...last.nodes.map((node) => node.term));
    return !last.flights.some(({ status, message }) => status !== 'lost' && message.term === term && message.type.startsWith('MsgVote'));
  },
  'no-commit': isForecast,
  'lacks-acknowledgements': (run) => isRule(run) && openEntries(run).length > 0,
  'leader-stays': isForecast,
  'old-heartbeats-ignored': ({ setup }) => !setup.checkQuorum && !setup.leaderStickiness && !setup.preVote && !setup.algorithm,
  'heartbeat-helps': isForecast,
  'write-commits': isForecast,
  'write-replaces': isForecast,
  'write-confirms': isForecast,
};

/** These rules explain an event, which must therefore have happened. */
const RULES_AT_WORK = {
  'awaits-timeout': (run) =>
    run.allowsForecast &&
    (run.losses.some(({ step }) => step > run.from) ||
      run.commands.some(({ step, command }) => step > run.from && command.type === 'pause')),
  'sends-snapshot': (run) => hasFactInRange(run, 'SnapshotInstalled'),
  'commit-beyond-log': (run) =>
    run
      .factsOf('Stopped')
      .some(({ step, node }) => run.frames[step].event.flight?.message.commit > lastEntryOf(run.node(node, step - 1)).index),
  consistency: (run) => hasFactInRange(run, 'AppendRejected', 'ConflictFound'),
  readWaits: ({ setup, allowsForecast }) => allowsForecast && !setup.leaseReads && setup.algorithm === undefined,
};
const isRuleAtWork = (run, { rule }) => (RULES_AT_WORK[rule] ?? isRule)(run);

const LAGS = {
  down: (_, node) => node.health !== 'up',
  paused: (_, node) => node.paused,
  cut: isCutOff,
  unsent: (run, node) => exchanges(run, run.leader, node, 'MsgApp'),
  unknown: (_, node) => runs(node),
};

function lags(run, { nodes, cause, lacksEntries, first, commit }) {
  const entry = entryOn(run.leader, commit);
  const lacksAll = (node) =>
    (entry ? !hasCommitted(node, entry) : node.commit < commit) && (first >= commit || lastEntryOf(node).index < first);
  return (
    run.leader.commit >= commit &&
    eachNode(run, nodes, (node) => LAGS[cause](run, node) && (lacksEntries ? lacksAll(node) : node.commit < commit))
  );
}

function hasVotes(run, { nodes, votes, needed }) {
  const votesOf = ({ id, term }) => run.last.nodes.filter((node) => node.term === term && node.vote === id).length;
  return eachNode(run, nodes, (node) => votesOf(node) === votes[nodes.indexOf(node.id)] && needed === (node.conf.voters.length >> 1) + 1);
}

function areLogsAhead(run, { node, last, ahead, unreached }) {
  const candidate = run.node(node);
  const own = lastEntryOf(candidate);
  return (
    own.index === last.index &&
    own.term === last.term &&
    candidate.vote === node &&
    eachNode(run, ahead, (voter) => isNewer(lastEntryOf(voter), own)) &&
    eachNode(run, unreached, (voter) => !exchanges(run, candidate, voter, 'MsgVote'))
  );
}

function isDivided(run, { sides, sideSites }) {
  if (!sides.every((side, position) => areSites(run, sideSites?.[position], side))) return false;
  const isApart = (side) => sides.flat().every((to) => side.includes(to) || side.every((from) => linkOf(run, from, to).cut));
  const areSidesOf = ({ conf }) =>
    sides.every((side) => !isMajority(conf, (id) => side.includes(id))) &&
    eachNode(run, sides.flat(), (node) => runs(node) && halvesOf(conf).flat().includes(node.id));
  return (run.last.links.length > 0 || run.setup.loss === 1_000) && sides.every(isApart) && run.last.nodes.some(areSidesOf);
}

const SERVICES = {
  serving: (run) => serverAt(run, run.last) !== undefined,
  'no-leader': (run) => serverAt(run, run.last) === undefined,
  'no-majority': (run) => !hasMajority(run, run.last),
};

const statusOf = ({ health, paused }) => (health === 'up' ? (paused ? 'paused' : 'running') : health);
const latestValue = ({ last }, key) =>
  last.nodes
    .filter(({ health }) => health === 'up')
    .sort((a, b) => b.applied - a.applied)[0]
    .pairs.get(key);

export const STATE_CHECKS = {
  statement: (run, { statement }) => STATEMENTS[statement](run),
  rule: isRuleAtWork,
  'rule-at-work': isRuleAtWork,

  'no-winner': (run, { term }) => !run.leaders.some((leader) => leader.term === term),
  votes: hasVotes,
  'not-won': (run, { node, term }) => !run.hasWon(node, term),
  'votes-received': (run, { node, votes }) =>
    isShare(run, run.node(node), (voter) => run.node(node).votes.some(({ id, granted }) => id === voter.id && granted), votes),
  'cannot-win': (run, { node }) => isForecast(run) && !leads(run.node(node)),
  'logs-ahead': areLogsAhead,
  running: (run, { running, downSites }) =>
    run.last.nodes.some((node) => isShare(run, node, runs, running)) &&
    areSites(
      run,
      downSites,
      idsWith(run, (node) => !runs(node)),
    ),
  divided: isDivided,

  healthy: (run, { node, hasSteadyWrites }) =>
    run.leader.id === node &&
    (hasSteadyWrites ? run.last.steady.acknowledged > 0 : isMemberOf(run.leader.conf, node) && openEntries(run).length === 0),
  'leads-term': (run, { node, term }) => isRunningLeader(run, node) && run.node(node).term === term,
  stale: (run, { node, term }) =>
    isRunningLeader(run, node) && run.node(node).term === term && run.last.nodes.some((other) => other.term > term),
  'later-term': (run, { nodes }) => eachNode(run, nodes, ({ term }) => term > run.leading.findLast(runs).term),
  'can-commit': (run, { node }) => isForecast(run) && isRunningLeader(run, node),
  // A voter of a later term rejects the leader's entries, even if its link works.
  alone: (run, { node }) =>
    run.leader.id === node &&
    !isMajorityOfNodes(run, run.leader, (voter) => acknowledges(run, run.leader)(voter) && voter.term <= run.leader.term),
  unreached: (run, { nodes }) => eachNode(run, nodes, (node) => !runs(node) || isCutOff(run, node)),

  'entry-uncommitted': ofOpenEntry((run, entry) => !isEntryCommitted(run, entry)),
  'entry-on-majority': ofOpenEntry((run, entry) => isMajorityOfNodes(run, run.leader, holds(entry))),
  'commit-unknown': ofOpenEntry(
    (run, entry, { leader }) => run.leader.id === leader && run.commits.some((each) => isSame(each.entry, entry)),
  ),
  'change-stuck': ofOpenEntry((run, entry) => entry.type !== 'EntryNormal' && !isEntryCommitted(run, entry)),
  'entry-copies': ofOpenEntry((run, entry, { copies }) => isShare(run, run.leader, holds(entry), copies)),
  'entry-term': ofOpenEntry((run, entry, { term, leaderTerm }) => entry.term === term && run.leader.term === leaderTerm),
  'extra-entry': (run, { nodes, index }) =>
    entriesAt(run, index).some((entry) => eachNode(run, nodes, holds(entry)) && !hasCommitted(run.leader, entry)),
  'extra-stays': (run, { index }) =>
    isForecast(run) && entriesAt(run, index).some((entry) => !holds(entry)(run.leader) && !isEntryCommitted(run, entry)),
  'followers-behind': (run, { leader, nodes }) =>
    run.leader.id === leader && eachNode(run, nodes, (node) => Math.min(node.commit, lastEntryOf(node).index) < run.leader.commit),
  lag: lags,
  'committed-up-to': (run, { index }) => Math.max(0, ...run.frames.flatMap(({ nodes }) => nodes.map(({ commit }) => commit))) === index,
  'committed-entry': (run, { index, term }) => run.commits.some(({ entry }) => entry.index === index && entry.term === term),
  value: (run, { key, value }) => latestValue(run, key) === value,
  status: (run, { nodes, status }) => eachNode(run, nodes, (node) => statusOf(node) === status),
  term: (run, { nodes, term }) => eachNode(run, nodes, (node) => node.term === term),

  service: (run, { service }) => SERVICES[service](run),
  'serves-again': (run, { node }) => serverAt(run, run.last)?.id === node && serverAt(run, run.frames[run.from]) === undefined,

  remedy: isForecast,
  'remedy-discards': ofRequest((run, request) => isForecast(run) && isUncommitted(run, request)),
};
