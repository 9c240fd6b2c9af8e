/** The checks of the sentences in which a scene tells what a fault did. request-checks.testkit.ts explains the rows. */
import { entriesOf } from '#sim';
import { hasCommitted, lastEntryOf, leads, runs } from './evidence.testkit.ts';
import { linkOf } from './history-checks.testkit.ts';
import { MAJORITY, NAME, NODE, NODES, NUMBER, numbersIn, SHARE } from './patterns.testkit.ts';
import { hasTwin, isCommitted, named } from './request-checks.testkit.ts';
import { atStepDown, entryOf, isMajority, ofNode } from './scene-checks.testkit.ts';
import { exchanges, isNewer, isShare, lacksSnapshot } from './state-checks.testkit.ts';

/** The evidence as it was at an earlier step, for the checks that read only nodes and links. */
const at = (run, step) => ({ last: run.frames[step], setup: run.setup, node: (id) => run.node(id, step) });
const isCut = (run, a, b) => linkOf(run, a, b).cut === true && linkOf(run, b, a).cut === true;
const isDropped = ({ lostBy }) => lostBy === 'dropped' || lostBy === 'filter';
const isLostAs = (word) => (loss) => word === 'lost' || isDropped(loss);
const callOf = (run, request) => run.callOf(request) ?? {};
const hasLaterLeader = (run, term) => run.leaders.some((leader) => leader.term > +term);
const leadsTerm = (run, id, term) => leads(run.node(id)) && run.node(id).term === +term;

/** Makes a check of the request that the sentence before has named. */
const ofNamedRequest =
  (passes) =>
  (run, ...words) =>
    run.requests.some((request) => run.text.toLowerCase().includes(request.name.toLowerCase()) && passes(run, request, ...words));

const carriesTo = (run, request, id) => (flight) =>
  flight.message.type === 'MsgApp' && flight.message.to === id && flight.message.entries.some((entry) => run.isEntryOf(request, entry));
const lostCopy = (run, request, id, word) => run.losses.filter(isLostAs(word)).find(carriesTo(run, request, id));

function wasResent(run, request, id, word) {
  const lost = lostCopy(run, request, id, word);
  const isResend = ({ event: { type, flight } }) =>
    type === 'deliver' && flight.sentIn > lost.sentIn && carriesTo(run, request, id)(flight);
  return lost !== undefined && run.frames.some(isResend);
}

function hasDroppedReply(run, request, id) {
  const entry = run.frames.flatMap(({ nodes }) => nodes.flatMap((node) => entryOf(run, request, node) ?? [])).at(-1);
  const isReply = ({ message: { type, from, reject, index } }) => type === 'MsgAppResp' && from === id && !reject && index >= entry.index;
  return run.losses.filter(isDropped).some(isReply);
}

const WAS_ABSENT = {
  down: (_, node) => node.health === 'down',
  paused: (_, node) => node.paused,
  'cut off': (run, node, leader) => isCut(run, leader.id, node.id),
  stopped: (_, node) => node.health === 'stopped',
  faulty: (run, node, leader) => runs(node) && !exchanges(run, leader, node, 'MsgApp'),
  'waiting for a snapshot': (run, node, leader) => lacksSnapshot(run, leader, node),
  'in a later term': (_, node, leader) => node.term > leader.term,
};

const NOT_NEEDED = `${NODES}, (?:which|whose links?) (?:was|were) (${Object.keys(WAS_ABSENT).join('|')})`;

function wasNotNeeded(run, request, text) {
  const absences = [...text.matchAll(new RegExp(NOT_NEEDED, 'g'))].flatMap(([, ids, cause]) => numbersIn(ids).map((id) => ({ id, cause })));
  return run.commitsOf(request).some(({ step, node }) => {
    const leader = run.node(node, step);
    const isAbsent = ({ id, cause }) => WAS_ABSENT[cause](at(run, step), run.node(id, step), leader);
    return absences.every(isAbsent) && isMajority(leader.conf, (voter) => absences.every(({ id }) => id !== voter));
  });
}

const ABSENCES = [
  ['(?:is|are) down', (_, node) => node.health === 'down'],
  ['ha(?:s|ve) stopped', (_, node) => node.health === 'stopped'],
  ['(?:is|are) paused', (_, node) => node.paused],
  [`(?:is|are) cut off from ${NODE}`, (run, node, id) => leads(run.node(id)) && isCut(run, node.id, +id)],
  [`(?:has a faulty link|have faulty links) to ${NODE}`, (run, node, id) => runs(node) && !exchanges(run, run.node(id), node, 'MsgApp')],
  ['waits? for a snapshot that cannot arrive', (run, node) => run.leading.some((leader) => lacksSnapshot(run, leader, node))],
  ['(?:is|are) in a later term', (run, node) => run.leading.some(({ term }) => term < node.term)],
];

const ABSENT_NODES = `${NODES} (?:${ABSENCES.map(([pattern]) => pattern).join('|')})`;

const isAbsence = (run) => (clause) =>
  ABSENCES.some(([pattern, passes]) => {
    const [, ids, leader] = new RegExp(`^${NODES} ${pattern}$`, 'i').exec(clause) ?? [];
    return ids !== undefined && numbersIn(ids).every((id) => passes(run, run.node(id), leader));
  });

const candidaciesIn = (run, term) => run.campaigns.filter((each) => !each.isPreVote && each.term === +term);
const hasNoWinner = (run, term) => !run.leaders.some((leader) => leader.term === +term);
const hasLost = (run, id, term) => candidaciesIn(run, term).some(({ node }) => node === +id) && !run.hasWon(+id, +term);
const denialsIn = (run, term, reason) => run.factsOf('VoteRejected').filter(({ fact }) => fact.reason === reason && fact.term === +term);

function isSplit(run, ids, term) {
  const couldWin = ({ node, step }) =>
    isMajority(run.node(node, step).conf, (id) => exchanges(at(run, step), run.node(node, step), run.node(id, step), 'MsgVote'));
  const contenders = candidaciesIn(run, term).filter(couldWin);
  const count = /^(\d+) nodes$/.exec(ids)?.[1];
  const areNamed = count ? contenders.length >= +count : numbersIn(ids).every((id) => contenders.some(({ node }) => node === id));
  return areNamed && hasNoWinner(run, term) && denialsIn(run, term, 'already-voted').length > 0;
}

function wasOutdated(run, id, term) {
  const isBehind = ({ node, step }) =>
    node === +id &&
    isMajority(run.node(id, step).conf, (voter) => isNewer(lastEntryOf(run.node(voter, step)), lastEntryOf(run.node(id, step))));
  return hasLost(run, id, term) && candidaciesIn(run, term).some(isBehind);
}

function survivedOnDisk(run, request) {
  const [{ step, entry, node }] = run.commitsOf(request);
  const crashes = (id) => run.frames.slice(step).some(({ nodes }) => nodes[id - 1]?.health !== 'up');
  const isOnDisk = (id) => hasCommitted(run.node(id, step), entry) && run.node(id, step).durable.last.index >= entry.index;
  return run.last.nodes.every(({ id }) => crashes(id)) && isMajority(run.node(node, step).conf, isOnDisk);
}

function doesNotKnowCommit(run, request, id) {
  const leader = run.node(id);
  const hasOwnCommit = entriesOf(leader.log).some(({ term, index }) => term === leader.term && index <= leader.commit);
  return leads(leader) && isCommitted(run, request) && leader.commit < entryOf(run, request, leader).index && !hasOwnCommit;
}

const waitedAt = (run, request, id) =>
  run.frames.some(({ nodes }) => nodes[id - 1]?.reads?.some(({ call, waitsFor }) => call === request.call && waitsFor === 'majority'));

export const FAULT_CHECKS = [
  [
    'scenes.reason.resentCopies',
    `the cop(?:y|ies) for ${NODES} (?:was|were) (dropped|lost) and sent again`,
    ofNamedRequest((run, each, ids, word) => numbersIn(ids).every((id) => wasResent(run, each, id, word))),
  ],
  [
    'scenes.reason.resentCopies',
    `the cop(?:y|ies) of ${NAME} for ${NODES} (?:was|were) (dropped|lost) and sent again`,
    (run, name, ids, word) => numbersIn(ids).every((id) => run.writesNamed(name).some((each) => wasResent(run, each, id, word))),
  ],
  [
    'scenes.reason.lostCopies',
    `the cop(?:y|ies) for ${NODES} (?:was|were) (dropped|lost)`,
    ofNamedRequest((run, each, ids, word) => numbersIn(ids).every((id) => lostCopy(run, each, id, word))),
  ],
  [
    'scenes.reason.droppedReplies',
    `(?:an )?acknowledgements? from ${NODES} (?:was|were) dropped`,
    ofNamedRequest((run, each, ids) => numbersIn(ids).every((id) => hasDroppedReply(run, each, id))),
  ],
  ['scenes.reason.notNeeded', `the leader had a majority without ((?:${NOT_NEEDED}(?:, or |$))+)`, ofNamedRequest(wasNotNeeded)],
  [
    'scenes.reason.absent',
    `((?:${ABSENT_NODES}(?:, (?:and )?|$))+)`,
    (run, text) => text.split(/, (?:and )?(?=node)/).every(isAbsence(run)),
  ],
  [
    'scenes.reason.crashedFirst',
    `${NODE} crashed before it could answer the client that sent ${NAME}`,
    ofNode((run, each, id) => {
      const { status, node, endedAt } = callOf(run, each);
      const isCrash = ({ time, event: { command } }) => time === endedAt && command?.type === 'crash' && command.node === +id;
      return status === 'unknown' && node === +id && run.frames.some(isCrash);
    }),
  ],
  [
    'scenes.reason.noResponse',
    `the client that sent ${NAME} got no response`,
    named((run, each) => callOf(run, each).status === 'unknown'),
  ],
  [
    'scenes.reason.clientWaits',
    `the client that sent ${NAME} is still waiting`,
    named((run, each) => callOf(run, each).status === 'pending'),
  ],
  [
    'scenes.reason.copies',
    `${NAME} is on ${SHARE}; ${MAJORITY}`,
    named((run, each, ...share) => {
      const holds = ({ id }) => run.holdersOf(each).includes(id);
      return hasTwin(run, each) || run.last.nodes.some((node) => isShare(run, node, holds, share));
    }),
  ],
  [
    'scenes.reason.unacknowledged',
    `${NODE} has not received the acknowledgements of a majority`,
    ofNamedRequest((run, each, id) => {
      const leader = run.node(id);
      const { index } = entryOf(run, each, leader);
      return leads(leader) && !isMajority(leader.conf, (voter) => leader.progress.find((peer) => peer.id === voter).match >= index);
    }),
  ],
  [
    'scenes.reason.leaderLacks',
    `the leader, ${NODE}, does not have ${NAME}`,
    ofNode((run, each, id) => run.leader.id === +id && !run.holdersOf(each).includes(+id)),
  ],
  [
    'scenes.reason.neverWritten',
    'no write to (.+) had been committed before the read',
    ofNamedRequest((run, read, key) =>
      run.writesNamed(`${key}=`).every((each) => run.commitsOf(each).every(({ step }) => step > read.step)),
    ),
  ],
  [
    'scenes.reason.readAtFollower',
    `${NODE} first asked ${NODE}, which confirmed with a majority that it was still the leader`,
    ofNamedRequest((run, each, id, leader) => !run.setup.leaseReads && each.node === +id && waitedAt(run, each, +leader)),
  ],
  [
    'story.rule.readWaits',
    'a leader serves a read only after a majority has confirmed that it still leads',
    ({ setup, allowsForecast }) => allowsForecast && !setup.leaseReads && setup.algorithm === undefined,
  ],
  [
    'scenes.reason.cutOffLeader',
    `${NODE} is cut off from a majority, but still acts as the leader of term ${NUMBER}`,
    (run, id, term) =>
      leadsTerm(run, id, term) && hasLaterLeader(run, term) && isMajority(run.node(id).conf, (voter) => isCut(run, +id, voter)),
  ],
  [
    'scenes.reason.pausedLeader',
    `${NODE} is paused, and still considers itself the leader of term ${NUMBER}`,
    (run, id, term) => leadsTerm(run, id, term) && run.node(id).paused,
  ],
  [
    'story.reason.staleLeader',
    `${NODE} still acts as the leader of term ${NUMBER}, but a majority has moved on to term ${NUMBER}`,
    (run, id, term, later) => {
      const winner = run.leaders.find((leader) => leader.term === +later);
      const hasMovedOn = (voter) => run.node(voter).term >= +later;
      return (
        leadsTerm(run, id, term) && runs(run.node(id)) && +later > +term && isMajority(run.node(winner.node, winner.won).conf, hasMovedOn)
      );
    },
  ],
  [
    'scenes.reason.handedOver',
    `${NODE} told ${NODE} to start an election at once`,
    (run, id, to) => atStepDown(() => true)(run, id) && run.campaigns.some(({ node, startedBy }) => node === +to && startedBy === +id),
  ],
  [
    'scenes.reason.awaitsTimeout',
    'a follower starts an election only if it hears nothing from the leader for a whole election timeout',
    (run) => run.allowsForecast && run.losses.some(({ step, lostBy }) => step > run.from && lostBy === 'dropped'),
  ],
  ['scenes.reason.powerFailure', `every node crashed, but a majority had ${NAME} on disk`, named(survivedOnDisk)],
  [
    'scenes.reason.commitUnknown',
    `${NODE} does not know yet that ${NAME} is committed, because it has committed no entry of its own term`,
    ofNode(doesNotKnowCommit),
  ],
  ['story.reason.splitVote', `${NODES} split the vote in term ${NUMBER}, and (?:neither|none) received a majority`, isSplit],
  [
    'story.reason.noMajority',
    `${NODES} did not receive the votes of a majority in term ${NUMBER}`,
    (run, ids, term) => (/^\d/.test(ids) ? hasNoWinner(run, term) : numbersIn(ids).every((id) => hasLost(run, id, term))),
  ],
  [
    'story.reason.droppedVote',
    `a vote( request)? was dropped, and no node won term ${NUMBER}`,
    (run, isRequest, term) =>
      hasNoWinner(run, term) &&
      run.losses
        .filter(isDropped)
        .some(({ message }) => message.term === +term && message.type === (isRequest ? 'MsgVote' : 'MsgVoteResp')),
  ],
  [
    'story.reason.outdatedLog',
    `${NODE} could not win term ${NUMBER}, because a majority of the voters had a more up-to-date log`,
    wasOutdated,
  ],
];
