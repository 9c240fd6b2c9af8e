/** The checks of the plain sentences about changes and differences. request-checks.testkit.ts explains the rows. */
import {
  hasMajority,
  installersOf,
  isStoredByMajority,
  lacks,
  lagsOf,
  linkAt,
  overwritesOf,
  serverAt,
  shortestTimeout,
  timeWithout,
  winsOf,
} from './changes-oracle.testkit.ts';
import { eachNode, isDuration, NODE, NODES, NUMBER, numbersIn } from './patterns.testkit.ts';

const TIME = String.raw`([\d.]+ m?s)`;
const ENTRIES = `${NUMBER} entr(?:y|ies)`;
const CAUSE =
  '(?: because (?:its|their) (disks?|links? to the leader) (is slow|are slow|was slow|were slow|loses? messages|lost messages))?';
const LOST = String.raw`(?:entries|entr(?:y|ies) (\d+)(?: (?:and|to) (\d+))?(, which a majority had stored)?)`;
const STOPS = { 'when an fsync failed': 'flush-failed', 'because of a full disk': 'disk-full' };

/** The fault must have met entries or their acknowledgements while the node lacked some. In the present tense, it is still in force. */
function isCause(run, id, subject, words) {
  if (subject === undefined) return true;
  const isPast = /^(was|were|lost) /.test(words);
  const isSlowDisk = ({ faults }) => faults.flushLatency > run.setup.flushLatency;
  const waitsForDisk = ({ number }) => run.node(id, number)?.flushDue > 0 && isSlowDisk(run.node(id, number)) && lacks(run, id, number) > 0;
  if (subject.startsWith('disk')) return run.frames.some(waitsForDisk) && (isPast || isSlowDisk(run.node(id)));
  const isOwn = ({ message: { type, from, to } }) => (type === 'MsgAppResp' ? from === id : /^Msg(App|Snap)$/.test(type) && to === id);
  const links = run.leading.flatMap((leader) => [linkAt(run, run.last, leader.id, id), linkAt(run, run.last, id, leader.id)]);
  if (words.endsWith('messages'))
    return run.losses.some((flight) => isOwn(flight) && flight.lostBy === 'chance') && (isPast || links.some(({ loss }) => loss > 0));
  const normal = run.setup.latency + run.setup.jitter;
  const isDelayed = ({ flights, number }) =>
    flights.some((each) => isOwn(each) && each.due - each.sentAt > normal) && lacks(run, id, number) > 0;
  return run.frames.some(isDelayed) && (isPast || links.some(({ latency, jitter }) => latency + jitter > normal));
}

function isBehind(run, ids, upTo, count, ...cause) {
  const counts = numbersIn(ids).map((id) => lacks(run, id));
  const isCounted = upTo ? Math.max(...counts) === +count && !counts.includes(0) : counts.every((each) => each === +count);
  return isCounted && eachNode(run, ids, ({ id }) => isCause(run, id, ...cause));
}

function wasBehind(run, ids, count, ...cause) {
  const peaks = numbersIn(ids).map((id) => Math.max(0, ...lagsOf(run, id, 1).map(({ most }) => most)));
  return Math.max(...peaks) >= +count && Math.min(...peaks) >= 3 && eachNode(run, ids, ({ id }) => isCause(run, id, ...cause));
}

function hasLost(run, ids, first, last = first, onMajority) {
  const all = overwritesOf(run).filter(({ indexes }) => first === undefined || (indexes[0] === +first && indexes.at(-1) === +last));
  return (
    eachNode(run, ids, ({ id }) => all.some(({ node }) => node === id)) &&
    (!onMajority || all.some((each) => isStoredByMajority(run, each)))
  );
}

const statusOf = ({ health, paused }) => (health === 'up' ? (paused ? 'paused' : 'running') : health);
const latestValue = ({ last }, key) =>
  last.nodes
    .filter(({ health }) => health === 'up')
    .sort((a, b) => b.applied - a.applied)[0]
    .pairs.get(key);

export const CHANGE_CHECKS = [
  ['changes.violation', '(a|no) property is violated', (run, word) => run.last.violations.length > 0 === /^a$/i.test(word)],
  ['changes.service.serving', 'the leader can reach a majority', (run) => serverAt(run, run.last) !== undefined],
  ['changes.service.no-leader', 'no leader can commit new writes', (run) => serverAt(run, run.last) === undefined],
  ['changes.service.no-majority', 'no majority is available', (run) => !hasMajority(run, run.last)],
  [
    'changes.servesAgain',
    `${NODE} can reach a majority again`,
    (run, id) => serverAt(run, run.last)?.id === +id && serverAt(run, run.frames[run.from]) === undefined,
  ],
  ['changes.noMajority', 'a majority was always available', (run) => timeWithout(run, hasMajority) === 0],
  ['changes.noMajority', `no majority was available for ${TIME}`, (run, time) => isDuration(time, timeWithout(run, hasMajority))],
  ['changes.noLeader', `no leader could commit for ${TIME}`, (run, time) => isDuration(time, timeWithout(run, serverAt))],
  [
    'changes.won',
    `(in between, )?${NODE} won term ${NUMBER}(?: and ${NODE} won term ${NUMBER})?`,
    (run, isInBetween, id, term, nextId = id, nextTerm = term) => {
      const [first, last] = [
        [id, term],
        [nextId, nextTerm],
      ].map(([node, won]) => winsOf(run).find((win) => win.node === +node && win.term === +won));
      return first !== undefined && last !== undefined && (!isInBetween || last !== winsOf(run).at(-1));
    },
  ],
  ['changes.wins', `${NUMBER} elections? (?:was|were) won`, (run, count) => winsOf(run).length === +count],
  [
    'changes.members',
    `the (?:only voter is|voters are) ${NODES}(?:, with ${NODES} as (?:a learner|learners))?`,
    (run, voters, learners = '') =>
      run.last.nodes.some(({ conf }) => `${conf.voters} ${conf.learners}` === `${numbersIn(voters)} ${numbersIn(learners)}`),
  ],
  ['changes.status', `${NODE} (?:is|has) (running|paused|down|stopped)`, (run, id, status) => statusOf(run.node(id)) === status],
  [
    'changes.stopped',
    `${NODES} stopped (itself|themselves|${Object.keys(STOPS).join('|')})`,
    (run, ids, cause) =>
      eachNode(run, ids, ({ health, failure }) => health === 'stopped' && (STOPS[cause] ?? failure.code) === failure.code),
  ],
  ['changes.noOverwrite', 'no node overwrote an entry', (run) => overwritesOf(run).length === 0],
  ['changes.overwrote', `${NODES} overwrote (?:its|their) conflicting ${LOST}`, hasLost],
  ['changes.deleted', `${NODES} deleted ${LOST}`, hasLost],
  ['changes.behind', `${NODES} (?:is|are) (up to )?${ENTRIES} behind${CAUSE}`, isBehind],
  [
    'changes.staysBehind',
    `${NODES} (?:is|are) still behind${CAUSE}`,
    (run, ids, ...cause) => eachNode(run, ids, ({ id }) => lacks(run, id) > 0 && isCause(run, id, ...cause)),
  ],
  ['changes.fellBehind', `${NODES} (?:was|were) up to ${ENTRIES} behind for a while${CAUSE}`, wasBehind],
  [
    'changes.keptUp',
    `${NODES} did not fall far behind`,
    (run, ids) => eachNode(run, ids, ({ id }) => lagsOf(run, id, 3).every(({ length }) => length < shortestTimeout(run))),
  ],
  ['changes.installed', `${NODES} installed a snapshot`, (run, ids) => eachNode(run, ids, ({ id }) => installersOf(run).includes(id))],
  ['changes.noSnapshot', `${NODES} installed no snapshot`, (run, ids) => eachNode(run, ids, ({ id }) => !installersOf(run).includes(id))],
  ['changes.value', String.raw`(\S+) has (?:no value|the value (.*))`, (run, key, value) => latestValue(run, key) === value],
  [
    'changes.notRequested',
    '(.+) was (not requested|requested less often)',
    (run, name, words) => run.requests.some((each) => each.name.toLowerCase() === name.toLowerCase()) !== (words === 'not requested'),
  ],
  [
    'summary.catchUp.snapshot',
    `${NODES} ha(?:s|ve) caught up from a snapshot`,
    (run, ids) => eachNode(run, ids, ({ id }) => installersOf(run).includes(id) && lacks(run, id) <= 2),
  ],
];
