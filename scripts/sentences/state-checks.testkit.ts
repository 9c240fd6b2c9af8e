/** The checks of sentences about a run that has settled. request-checks.testkit.ts explains the rows. */
import { entriesOf, followsRaft } from '#sim';
import { entryOn, hasCommitted, isSame, lastEntryOf, leads, runs } from './evidence.testkit.ts';
import { linkOf } from './history-checks.testkit.ts';
import { eachNode, MAJORITY, NAME, NODE, NODES, NUMBER, numbersIn, SHARE } from './patterns.testkit.ts';
import { entriesNamed, isEntryCommitted } from './request-checks.testkit.ts';

const isForecast = (run) => run.allowsForecast;
/** A rule of Raft may be stated only of a run that follows it. */
const isRule = (run) => followsRaft(run.setup);

const halvesOf = ({ conf }) => [conf.voters, conf.votersOutgoing].filter((voters) => voters.length > 0);
const isMember = ({ id, conf }) => [...conf.voters, ...conf.votersOutgoing, ...conf.learners].includes(id);
const isMajority = (run, node, counts) =>
  halvesOf(node).every((voters) => 2 * voters.filter((id) => run.node(id) && counts(run.node(id))).length > voters.length);

/** Checks a count such as "2 of 5 voters; a majority is 3" against a node's configuration. */
export function isShare(run, node, counts, [have, size, oldHave, oldSize, needed]) {
  const actual = halvesOf(node).flatMap((voters) => [voters.filter((id) => run.node(id) && counts(run.node(id))).length, voters.length]);
  const said = [have, size, oldHave, oldSize].filter(Boolean);
  return `${actual}` === `${said}` && (needed === undefined || +needed === Math.floor(size / 2) + 1);
}

export function carries(run, from, to, type) {
  const { cut, hold, loss, drops = [], holds = [] } = linkOf(run, from.id, to.id);
  return !cut && !hold && loss < 1_000 && !drops.includes(type) && !holds.includes(type);
}
export const exchanges = (run, from, to, type) =>
  runs(from) && runs(to) && (from === to || (carries(run, from, to, type) && carries(run, to, from, `${type}Resp`)));
/** The node needs a snapshot, and its link or a hold keeps that back. */
export const lacksSnapshot = (run, leader, node) =>
  node.term === leader.term &&
  lastEntryOf(node).index < leader.log.snapshot.index &&
  !run.last.flights.some(({ status, message }) => status === 'flying' && message.to === node.id && message.type === 'MsgSnap') &&
  (!carries(run, leader, node, 'MsgSnap') ||
    run.last.flights.some(({ status, message }) => status === 'held' && message.to === node.id && message.type === 'MsgSnap'));
const isConnected = (run) => (node) => exchanges(run, run.leader, node, 'MsgApp');
const acknowledges = (run) => (node) => isConnected(run)(node) && !lacksSnapshot(run, run.leader, node);
const isCutOff = (run, node) => !carries(run, run.leader, node, '') && !carries(run, node, run.leader, '');
export const mayWin = (run, node) =>
  node.conf.voters.includes(node.id) && isMajority(run, node, (voter) => exchanges(run, node, voter, 'MsgVote'));
export const isNewer = (a, b) => a.term > b.term || (a.term === b.term && a.index > b.index);

const holds = (entry) => (node) => isSame(entryOn(node, entry.index), entry);
/** The leader's entries beyond its commit index. */
const openEntries = ({ leader }) => entriesOf(leader.log).filter(({ index }) => index > leader.commit);
const openNamed = (run, name) => entriesNamed(run, name).filter((entry) => openEntries(run).some((each) => isSame(each, entry)));
const isRunningLeader = (run, id) => leads(run.node(id)) && runs(run.node(id));

const LAGS = {
  'down and': (_, node) => node.health !== 'up',
  'paused and': (_, node) => node.paused,
  'cut off from the leader and': isCutOff,
  'reachable, but': (run, node) => isConnected(run)(node),
};

function lags(run, ids, cause, lackedIndex, unknownIndex) {
  const entry = entryOn(run.leader, +lackedIndex);
  const lacks = (node) => run.leader.commit >= +lackedIndex && (entry ? !hasCommitted(node, entry) : node.commit < +lackedIndex);
  const isUnaware = (node) => run.leader.commit >= +unknownIndex && node.commit < +unknownIndex;
  return eachNode(run, ids, (node) => (cause === undefined || LAGS[cause](run, node)) && (lackedIndex ? lacks(node) : isUnaware(node)));
}

function hasVotes(run, ids, counts, needed) {
  const votesOf = ({ id, term }) => run.last.nodes.filter((node) => node.term === term && node.vote === id).length;
  const said = numbersIn(counts);
  const isRight = (node) =>
    counts.startsWith('at most') ? votesOf(node) <= said[0] : votesOf(node) === (said[numbersIn(ids).indexOf(node.id)] ?? said[0]);
  return eachNode(run, ids, (node) => isRight(node) && +needed === Math.floor(node.conf.voters.length / 2) + 1);
}

export const STATE_CHECKS = [
  [
    'outcome.split outcome.noWinner',
    `(?:the vote is split: )?no candidate has won term ${NUMBER}`,
    (run, term) => !run.leaders.some((leader) => leader.term === +term),
  ],
  ['outcome.votes', `${NODES} have (.* votes?(?: each)?), and a majority is ${NUMBER}`, hasVotes],
  ['outcome.nextTerm', 'a node votes once per term, so a node must time out and start a new term', isRule],
  ['outcome.cannotWin', `${NODE} cannot win with its log`, (run, id) => isForecast(run) && !leads(run.node(id))],
  [
    'outcome.logsAhead',
    `${NODE}’s log (?:is empty|ends at entry ${NUMBER} of term ${NUMBER})`,
    (run, id, index = 0, term = 0) => lastEntryOf(run.node(id)).index === +index && lastEntryOf(run.node(id)).term === +term,
  ],
  [
    'outcome.logsAhead',
    `${NODES} (?:has a more up-to-date log|have more up-to-date logs)(?:, and ${NODE} cannot reach ${NODES})?`,
    (run, ids, id, unreached = '') =>
      run.last.nodes.some(
        (candidate) =>
          (id === undefined || candidate.id === +id) &&
          eachNode(run, unreached, (node) => !exchanges(run, candidate, node, 'MsgVote')) &&
          candidate.vote === candidate.id &&
          eachNode(run, ids, (node) => isNewer(lastEntryOf(node), lastEntryOf(candidate))),
      ),
  ],
  ['outcome.betterLog', 'a node with a more up-to-date log must start an election', isRule],
  [
    'outcome.majorityDown',
    'no leader: too few nodes are running',
    (run) => !run.leader && run.last.nodes.filter(runs).every((node) => node.conf.voters.length === 0 || !isMajority(run, node, runs)),
  ],
  [
    'outcome.majorityCut',
    'no leader: no node reaches a majority',
    (run) => !run.leader && !run.last.nodes.some((node) => mayWin(run, node)),
  ],
  ['outcome.running', `running: ${SHARE}; ${MAJORITY}`, (run, ...share) => run.last.nodes.some((node) => isShare(run, node, runs, share))],
  [
    'outcome.divided',
    `(?:a partition divides the running voters into (.*)|faulty links keep the running voters apart); ${MAJORITY}`,
    (run, sides = '') => {
      const groups = (sides.match(/\{.*?\}/g) ?? []).map(numbersIn);
      const isCutOff = (group) => groups.flat().every((to) => group.includes(to) || group.every((from) => linkOf(run, from, to).cut));
      const running = run.last.nodes.filter(runs).map(({ id }) => id);
      const areSidesOf = ({ conf }) => {
        const halves = [conf.voters, conf.votersOutgoing].filter((half) => half.length > 0);
        const isMajority = (group) => halves.every((half) => 2 * half.filter((id) => group.includes(id)).length > half.length);
        return !groups.some(isMajority) && groups.flat().every((id) => running.includes(id) && halves.flat().includes(id));
      };
      return run.last.links.length > 0 && groups.every(isCutOff) && run.last.nodes.some(areSidesOf);
    },
  ],
  ['outcome.noElection', 'no election can succeed', isForecast],
  ['outcome.noLeader', 'no running node is the leader', (run) => run.leader === undefined],
  ['outcome.needsTimeout', 'an election starts only when a node times out', isRule],
  [
    'outcome.stale',
    `${NODE} is a stale leader, still in term ${NUMBER}`,
    (run, id, term) => isRunningLeader(run, id) && run.node(id).term === +term && run.last.nodes.some((node) => node.term > +term),
  ],
  [
    'outcome.laterTerm',
    `${NODES} ha(?:s|ve) a later term`,
    (run, ids) => eachNode(run, ids, ({ term }) => term > run.leading.findLast(runs).term),
  ],
  ['outcome.commits', `${NODE} can commit`, (run, id) => isForecast(run) && isRunningLeader(run, id)],
  [
    'outcome.ignored',
    'without CheckQuorum or PreVote, etcd does not answer old heartbeats',
    ({ setup }) => !setup.checkQuorum && !setup.leaderStickiness && !setup.preVote && !setup.algorithm,
  ],
  ['outcome.staleUntil', 'a message from a new leader would make the old one step down', isRule],
  [
    'outcome.changeStuck',
    `the membership change is stuck at entry ${NUMBER}`,
    (run, index) =>
      openEntries(run).some((entry) => entry.index === +index && entry.type !== 'EntryNormal' && !isEntryCommitted(run, entry)),
  ],
  [
    'outcome.copies',
    `the entry is on ${SHARE}; ${MAJORITY}`,
    (run, ...share) => openEntries(run).some((entry) => isShare(run, run.leader, holds(entry), share)),
  ],
  [
    'outcome.unreached',
    `the leader has no contact with ${NODES}`,
    (run, ids) => eachNode(run, ids, (node) => !runs(node) || isCutOff(run, node)),
  ],
  [
    'outcome.unacknowledged',
    'the leader lacks the acknowledgements that would commit it',
    (run) => isRule(run) && openEntries(run).length > 0,
  ],
  [
    'outcome.older',
    `${NAME} is on a majority, but the leader has not committed it`,
    (run, name) => openNamed(run, name).some((entry) => isMajority(run, run.leader, holds(entry))),
  ],
  [
    'outcome.commitUnknown',
    `${NODE} does not know yet that ${NAME} is committed`,
    (run, id, name) => run.leader.id === +id && openNamed(run, name).some((entry) => run.commits.some((each) => isSame(each.entry, entry))),
  ],
  [
    'outcome.terms',
    `the entry is from term ${NUMBER}, and the leader is in term ${NUMBER}`,
    (run, entryTerm, term) => run.leader.term === +term && openEntries(run).some((entry) => entry.term === +entryTerm),
  ],
  ['outcome.ownTermOnly', 'a leader commits older entries only along with one from its own term', isRule],
  [
    'outcome.alone',
    `${NODE} leads, but cannot replicate to a majority`,
    (run, id) => run.leader.id === +id && !isMajority(run, run.leader, acknowledges(run)),
  ],
  [
    'outcome.replicates',
    `the leader can get acknowledgements from ${SHARE}(?:, counting itself(?: among the (?:new|old))?)?; ${MAJORITY}`,
    (run, ...share) => isShare(run, run.leader, (node) => acknowledges(run)(node) && node.term <= run.leader.term, share),
  ],
  ['outcome.noCommit', 'it cannot commit a new write', isForecast],
  ['outcome.leads', `${NODE} leads term ${NUMBER}`, (run, id, term) => isRunningLeader(run, id) && run.node(id).term === +term],
  [
    'outcome.extra',
    `${NODES} keeps? an entry at index ${NUMBER} that the leader lacks`,
    (run, ids, index) =>
      entriesNamed(run, `entry ${index}`).some((entry) => eachNode(run, ids, holds(entry)) && !hasCommitted(run.leader, entry)),
  ],
  [
    'outcome.extraStays',
    `the entry is not committed, and stays until a leader sends another entry for index ${NUMBER}`,
    (run, index) =>
      isForecast(run) && entriesNamed(run, `entry ${index}`).some((entry) => !holds(entry)(run.leader) && !isEntryCommitted(run, entry)),
  ],
  [
    'outcome.behind',
    `${NODE} leads, and ${NODES} (?:is|are) behind`,
    (run, id, ids) =>
      run.leader.id === +id && eachNode(run, ids, (node) => node.commit < run.leader.commit || lastEntryOf(node).index < run.leader.commit),
  ],
  [
    'outcome.lag',
    `${NODES} (?:(?:is|are) (${Object.keys(LAGS).join('|')}) )?(?:lacks? the committed entry ${NUMBER}|ha(?:s|ve) not learned that entry ${NUMBER} is committed)`,
    lags,
  ],
  ['outcome.joint', 'the membership change waits in joint consensus', ({ leader }) => leader.conf.votersOutgoing.length > 0],
  ['outcome.jointStays', 'every decision needs both majorities, until a further change leaves the joint configuration', isRule],
  ['outcome.removed', `${NODE} was removed, but still acts as the leader`, (run, id) => run.leader.id === +id && !isMember(run.leader)],
  [
    'outcome.healthy',
    `${NODE} leads, and nothing is left to commit`,
    (run, id) => run.leader.id === +id && isMember(run.leader) && openEntries(run).length === 0,
  ],
  [
    'steady.flowing',
    `${NODE} leads, and commits the steady writes`,
    (run, id) => run.leader.id === +id && run.last.steady.acknowledged > 0,
  ],
  ['outcome.stays', 'it stays leader unless you intervene', isForecast],
  ['outcome.heartbeatHelps', 'to make progress, send and deliver more heartbeats', isForecast],
  ['outcome.writeCommits', 'replicating a new write will commit this entry too', isForecast],
  ['outcome.writeReplaces', 'replicating the next write will replace it', isForecast],
  ['outcome.writeConfirms', 'the leader will find out when it commits a new write', isForecast],
  [
    'outcome.discards',
    `that discards ${NAME}`,
    (run, name) => isForecast(run) && !entriesNamed(run, name).some((entry) => isEntryCommitted(run, entry)),
  ],
  ['outcome.repair', 'to (?:commit again|make the old leader step down|bring the followers up to date), .*', isForecast],
];
