/** The checks of claims about followers: whether they keep up, what they have lost, and whether they take part. */

import { entriesOf } from '#sim';
import {
  healthyLink,
  installersOf,
  isStoredByMajority,
  lacks,
  lagsOf,
  linkAt,
  overwritesOf,
  shortestTimeout,
} from '../changes-oracle.testkit.ts';
import { hasCommitted, lastEntryOf, leads, runs } from '../evidence.testkit.ts';
import {
  acknowledges,
  areSame,
  areSites,
  at,
  eachNode,
  exchanges,
  isCut,
  isMajority,
  isMemberOf,
  isShare,
  isSlowLink,
  lacksSnapshot,
  linkOf,
  longestDelayOf,
  stepsOf,
} from './shared.testkit.ts';

const committedBy = (run, step) => run.commits.filter((commit) => commit.step <= step).map(({ entry }) => entry);
const lacksSome = (node, entries) => entries.some((entry) => node === undefined || !hasCommitted(node, entry));

/** Steady writes keep every follower a little behind. */
function isCaughtUp(run, node) {
  const entries = committedBy(run, run.to);
  const highest = Math.max(...entries.map(({ index }) => index)) - (run.last.steady?.every ? 2 : 0);
  return (
    runs(node) &&
    !lacksSome(
      node,
      entries.filter(({ index }) => index <= highest),
    )
  );
}

/** Returns the start of the range, and the steps of its commands that can have brought the node back or into the cluster. */
function returnsOf(run, id) {
  const touches = ({ step, command }) =>
    /^(restart|resume)$/.test(command.type)
      ? command.node === id
      : command.type === 'conf-change' || run.frames[step].links !== run.frames[step - 1].links;
  return [run.from, ...run.commands.flatMap((each) => (each.step > run.from && touches(each) ? each.step : []))];
}

/** Asks the running nodes that have committed the most. */
function isMember({ last }, id) {
  const running = last.nodes.filter(({ health }) => health === 'up');
  const highest = Math.max(...running.map(({ commit }) => commit));
  return running.some(({ commit, conf }) => commit === highest && isMemberOf(conf, id));
}

const CATCH_UPS = {
  entries: (run, node) => {
    const installsSince = (since) => run.factsOf('SnapshotInstalled').some((each) => each.node === node.id && each.step >= since);
    const cameFromBehind = (step) => lacksSome(run.node(node.id, step), committedBy(run, step)) && !installsSince(step);
    return isCaughtUp(run, node) && returnsOf(run, node.id).some(cameFromBehind);
  },
  snapshot: (run, { id }) => installersOf(run).includes(id) && lacks(run, id) <= 2,
  behind: (run, node) => isMember(run, node.id) && lacksSome(node, committedBy(run, run.to)),
};

/** The fault must have met entries or their acknowledgements while the node lacked some. Unless it is over, it is still in force. */
function isCause(run, { node: id, cause }) {
  if (cause === undefined) return true;
  const { type, isOver } = cause;
  const isFull = ({ id: peer, state, paused }) => peer === id && state === 'StateReplicate' && paused;
  const hasFullWindow = ({ nodes, number }) => nodes.some(({ progress }) => progress.some(isFull)) && lacks(run, id, number) > 0;
  if (type === 'window') return cause.size === run.setup.maxInflightMsgs && run.frames.some(hasFullWindow);
  const isSlowDisk = ({ faults }) => faults.flushLatency > run.setup.flushLatency;
  const waitsForDisk = ({ number }) => run.node(id, number)?.flushDue > 0 && isSlowDisk(run.node(id, number)) && lacks(run, id, number) > 0;
  if (type === 'slow-disk') return run.frames.some(waitsForDisk) && (isOver || isSlowDisk(run.node(id)));
  const isOwn = ({ message }) =>
    message.type === 'MsgAppResp' ? message.from === id : /^Msg(App|Snap)$/.test(message.type) && message.to === id;
  const links = run.leading.flatMap((leader) => [linkAt(run, run.last, leader.id, id), linkAt(run, run.last, id, leader.id)]);
  if (type === 'lossy-link')
    return run.losses.some((flight) => isOwn(flight) && flight.lostBy === 'chance') && (isOver || links.some(({ loss }) => loss > 0));
  const isLate = ({ due, sentAt, message: { from, to } }) => due - sentAt > longestDelayOf(healthyLink(run, from, to));
  const isDelayed = ({ flights, number }) => flights.some((each) => isOwn(each) && isLate(each)) && lacks(run, id, number) > 0;
  const isStillSlow = run.leading.some((leader) => isSlowLink(run, leader.id, id) || isSlowLink(run, id, leader.id));
  return run.frames.some(isDelayed) && (isOver || isStillSlow);
}

function wereBehind(run, { parts }) {
  const peaks = parts.map(({ node }) => Math.max(0, ...lagsOf(run, node, 1).map(({ most }) => most)));
  return (
    Math.max(...peaks) >= Math.max(...parts.map(({ count }) => count)) &&
    Math.min(...peaks) >= 3 &&
    parts.every((part) => isCause(run, part))
  );
}

const isPausedIn =
  (state) =>
  ({ progress }) =>
    progress.paused && progress.state === state;
const filtersSnapshot =
  (way) =>
  ({ link, leader, follower }) =>
    link[way].includes('MsgSnap') && lastEntryOf(follower).index < leader.log.snapshot.index;
const STALLS = {
  dropsEntries: ({ link }) => link.drops.includes('MsgApp'),
  holdsEntries: ({ link }) => link.holds.includes('MsgApp'),
  dropsSnapshots: filtersSnapshot('drops'),
  holdsSnapshots: filtersSnapshot('holds'),
  snapshot: isPausedIn('StateSnapshot'),
  window: isPausedIn('StateReplicate'),
  probe: isPausedIn('StateProbe'),
};

/** A running follower lacks the last entry of its term's leader. */
function isStalled(run, claim) {
  const [leader, follower] = [run.node(claim.leader), run.node(claim.node)];
  const link = linkOf(run, leader.id, follower.id);
  const progress = leader.progress.find(({ id }) => id === follower.id);
  const areTogether = leads(leader) && runs(leader) && runs(follower) && leader.term === follower.term && !link.cut;
  return areTogether && !hasCommitted(follower, lastEntryOf(leader)) && STALLS[claim.stall]({ link, progress, leader, follower });
}

/** The leader has sent an entry that its receiver lacked and its own snapshot covered. */
function sentKeptEntries(run, { leader, kept: count, snapshot: covered }) {
  const snapshots = run.factsOf('SnapshotTaken', 'SnapshotInstalled').filter(({ node }) => node === leader);
  const isKeptEntry = ({ number, event: { flight } }) => {
    if (flight?.message.from !== leader) return false;
    const snapshot = snapshots.findLast(({ step }) => step <= flight.sentIn)?.fact.snapshot.index ?? 0;
    const kept = entriesOf(run.node(leader, flight.sentIn).log).filter(({ index }) => index <= snapshot).length;
    const isLacked = (entry) => entry.index <= snapshot && !hasCommitted(run.node(flight.message.to, number - 1), entry);
    return snapshot === covered && kept === Math.min(count, covered) && flight.message.entries.some(isLacked);
  };
  return stepsOf(run).some(isKeptEntry) && !run.factsOf('SnapshotSent').some(({ step, node }) => step > run.from && node === leader);
}

function hasLostEntries(run, { node, from, to, isConflict, wasOnMajority }) {
  const own = overwritesOf(run).filter((each) => each.node === node && each.indexes[0] === from && each.indexes.at(-1) === to);
  return own.some((each) => (!isConflict || each.isReplaced || run.setup.snapshots) && (!wasOnMajority || isStoredByMajority(run, each)));
}

function areRepairs(run, { rejecters, rejections, overwriters }) {
  const rejected = run.factsOf('AppendRejected').flatMap(({ step, node }) => (step > run.from ? node : []));
  const replaced = overwritesOf(run).flatMap(({ node, isReplaced }) => (isReplaced ? node : []));
  return rejected.length === rejections && areSame([...new Set(rejected)], rejecters) && areSame([...new Set(replaced)], overwriters);
}

const ABSENCES = {
  down: (_, node) => node.health === 'down',
  stopped: (_, node) => node.health === 'stopped',
  paused: (_, node) => node.paused,
  cut: (run, node, leader) => isCut(run, leader.id, node.id),
  'faulty-link': (run, node, leader) => runs(node) && !exchanges(run, leader, node, 'MsgApp'),
  snapshot: (run, node, leader) => lacksSnapshot(run, leader, node),
  'later-term': (_, node, leader) => node.term > leader.term,
};
const areAbsent = (run, leader, absences) =>
  absences.every(
    ({ cause, nodes, sites }) => areSites(run, sites, nodes) && eachNode(run, nodes, (node) => ABSENCES[cause](run, node, leader)),
  );

export function servesWithout(run, absences) {
  const { leader } = run;
  const absent = absences.flatMap(({ nodes }) => nodes);
  return areAbsent(run, leader, absences) && isMajority(leader.conf, (voter) => !absent.includes(voter));
}

function wereNotNeeded(run, { absences }) {
  const absent = absences.flatMap(({ nodes }) => nodes);
  return run.named
    .flatMap((request) => run.commitsOf(request))
    .some(({ step, node }) => {
      const leader = run.node(node, step);
      return areAbsent(at(run, step), leader, absences) && isMajority(leader.conf, (voter) => !absent.includes(voter));
    });
}

export const FOLLOWER_CHECKS = {
  'catch-up': (run, { parts, way }) => parts.every(({ node }) => CATCH_UPS[way](run, run.node(node))),
  behind: (run, { parts }) => parts.every((part) => part.count > 0 && lacks(run, part.node) === part.count && isCause(run, part)),
  'fell-behind': wereBehind,
  'stays-behind': (run, { parts }) => parts.every((part) => lacks(run, part.node) > 0 && isCause(run, part)),
  'kept-up': (run, { nodes }) => nodes.every((id) => lagsOf(run, id, 3).every(({ length }) => length < shortestTimeout(run))),
  'has-committed': (run, { nodes }) => eachNode(run, nodes, (node) => !lacksSome(node, committedBy(run, run.to))),
  installed: (run, { parts }) => parts.every(({ node }) => installersOf(run).includes(node)),
  'no-snapshot': (run, { nodes }) => nodes.every((id) => !installersOf(run).includes(id)),
  stalled: isStalled,
  probing: (run, { leader, node }) => {
    const isProbed = (step) => run.node(leader, step).progress.find(({ id }) => id === node)?.state === 'StateProbe';
    return run.commands.some(({ step }) => step > run.from && !isProbed(step - 1) && isProbed(step));
  },
  'kept-entries': sentKeptEntries,
  overwrote: (run, { parts }) => (parts.length === 0 ? overwritesOf(run).length === 0 : parts.every((part) => hasLostEntries(run, part))),
  repairs: areRepairs,
  acknowledgers: (run, { leader: id, reached }) => {
    const leader = run.node(id);
    return leads(leader) && isShare(run, leader, (node) => acknowledges(run, leader)(node) && node.term <= leader.term, reached);
  },
  absent: (run, { leader, absences }) => leads(run.node(leader)) && areAbsent(run, run.node(leader), absences),
  'keeps-majority': (run, { leader, absences }) => run.leader.id === leader && servesWithout(run, absences),
  regained: (run, { leader, nodes }) => {
    const answers = (then, id) => acknowledges(then, then.node(leader))(then.node(id)) && then.node(id).term <= then.node(leader).term;
    return run.leader.id === leader && nodes.every((id) => answers(run, id) && !answers(at(run, run.from), id));
  },
  'not-needed': wereNotNeeded,
};
