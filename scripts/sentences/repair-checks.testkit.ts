/** The checks of the sentences about stalled followers and repaired logs. request-checks.testkit.ts explains the rows. */
import { overwritesOf } from './changes-oracle.testkit.ts';
import { hasCommitted, lastEntryOf, runs } from './evidence.testkit.ts';
import { linkOf } from './history-checks.testkit.ts';
import { eachNode, exactlyNodes, NODE, NODES, NUMBER } from './patterns.testkit.ts';

/** Makes a check of a running follower that lacks the last entry of its term's leader. */
const stalls = (passes) => (run, leaderId, id) => {
  const follower = run.node(id);
  const leader = run.leading.find(({ term }) => term === follower.term);
  const isLeader = runs(leader) && (leaderId === undefined || leader.id === +leaderId);
  const link = linkOf(run, leader.id, +id);
  const progress = leader.progress.find((peer) => peer.id === +id);
  const lacksEntry = !hasCommitted(follower, lastEntryOf(leader));
  return isLeader && runs(follower) && !link.cut && lacksEntry && passes({ link, progress, leader, follower });
};
const withoutLeader = (check) => (run, id, word) => check(word)(run, undefined, id);
const isPausedIn = (state) => stalls(({ progress }) => progress.paused && progress.state === state);
const filtersSnapshot = (word) =>
  stalls(({ link, leader, follower }) => link[word].includes('MsgSnap') && lastEntryOf(follower).index < leader.log.snapshot.index);

function beginsProbe(run, leader, id) {
  const isProbed = (step) => run.node(leader, step).progress.find((peer) => peer.id === +id)?.state === 'StateProbe';
  return run.commands.some(({ step }) => step > run.from && !isProbed(step - 1) && isProbed(step));
}

/** Returns the node of each rejection of AppendEntries for a log that does not match. */
const rejecters = (run) => run.factsOf('AppendRejected').flatMap(({ step, node }) => (step > run.from ? node : []));

const overwriters = (run) => overwritesOf(run).flatMap(({ node, isReplaced }) => (isReplaced ? node : []));

function hasRejected(run, ids, times) {
  const count = { once: 1, twice: 2 }[times] ?? Number.parseInt(times, 10);
  return rejecters(run).length === count && exactlyNodes(run, ids, ({ id }) => rejecters(run).includes(id));
}

const hasOverwritten = (run, ids) => exactlyNodes(run, ids, ({ id }) => overwriters(run).includes(id));
const highestCommit = (run) => Math.max(0, ...run.frames.flatMap(({ nodes }) => nodes.map(({ commit }) => commit)));
const REJECTED = `${NODES} rejected (?:AppendEntries )?(once|twice|\\d+ times|\\d+(?= AppendEntries in all))(?: AppendEntries in all)?`;

export const REPAIR_CHECKS = [
  [
    'outcome.stalled.dropsEntries outcome.stalled.holdsEntries',
    `the link from ${NODE} to ${NODE} (drops|holds) AppendEntries`,
    (run, leader, id, word) => stalls(({ link }) => link[word].includes('MsgApp'))(run, leader, id),
  ],
  [
    'outcome.stalled.dropsSnapshots outcome.stalled.holdsSnapshots',
    `${NODE} needs a snapshot, but its link (drops|holds) snapshots`,
    withoutLeader(filtersSnapshot),
  ],
  [
    'outcome.stalled.snapshot',
    `${NODE} sends ${NODE} no entries until it learns whether the snapshot has arrived`,
    isPausedIn('StateSnapshot'),
  ],
  ['outcome.stalled.window', `${NODE}’s window is full, so it gets no entries`, withoutLeader(() => isPausedIn('StateReplicate'))],
  ['outcome.stalled.probe', `${NODE} is probing ${NODE}, and sends further entries only after a reply`, isPausedIn('StateProbe')],
  ['scenes.clause.probes', `${NODE} has begun to probe ${NODE}`, beginsProbe],
  ['summary.repairs.rejected', REJECTED, hasRejected],
  ['summary.repairs.overwrote', `${NODES} overwrote conflicting entries`, hasOverwritten],
  [
    'summary.repairs.both',
    `${REJECTED} and overwrote conflicting entries`,
    (run, ids, times) => hasRejected(run, ids, times) && hasOverwritten(run, ids),
  ],
  [
    'summary.repairs.none',
    'no follower rejected AppendEntries or overwrote an entry',
    (run) => rejecters(run).length + overwriters(run).length === 0,
  ],
  [
    'compare.committedUpTo',
    `(?:no entry is|entry (1) is|entries 1 to ${NUMBER} are) committed`,
    (run, one, last) => highestCommit(run) === Number(one ?? last ?? 0),
  ],
  [
    'compare.committedEntry',
    `the committed entry ${NUMBER} is from term ${NUMBER}`,
    (run, index, term) => run.commits.some(({ entry }) => entry.index === +index && entry.term === +term),
  ],
  [
    'compare.hasCommitted',
    `${NODES} ha(?:s|ve) every committed entry`,
    (run, ids) => eachNode(run, ids, (node) => run.commits.every(({ entry }) => hasCommitted(node, entry))),
  ],
];
