/** The outcomes of a cluster that has a running leader, from the most serious to the healthy one. */
import { type EntryId, type Index, type NodeId, RULES, type Term } from '#raft';
import {
  Channels,
  type ClusterSetup,
  decides,
  entriesOf,
  entryAt,
  type Frame,
  followsRaft,
  type Half,
  halvesOf,
  ignoresRivals,
  isBlocked,
  isMajorityFor,
  isRunning,
  lastIdOf,
  lastIndexOf,
  linkBetween,
  type NodeView,
  quorumIndex,
  Reach,
  waitsForSnapshot,
} from '#sim';
import { leaderForecast } from '../../network/forecast.ts';
import { isVoter } from '../../network/reach.ts';
import { hasFlowingWrites, type LagCause, type Remedy, type SettledState } from './outcome.ts';
import { majorityRepair, repairOf } from './repair.ts';

interface Cluster {
  readonly frame: Frame;
  readonly setup: ClusterSetup;
  readonly leader: NodeView;
  readonly members: readonly NodeView[];
  /** The members that can exchange entries and acknowledgements with the leader, including itself. */
  readonly connected: readonly NodeView[];
  readonly reached: readonly Half[];
  /** The steady client's writes are being committed, so its latest entries are always under way. */
  readonly isFlowing: boolean;
}

const idsOf = (nodes: readonly NodeView[]): readonly NodeId[] => nodes.map(({ id }) => id);

export function clusterOf(frame: Frame, setup: ClusterSetup, leader: NodeView): Cluster {
  const members = frame.nodes.filter(({ id }) => isVoter(leader.conf, id) || leader.conf.learners.includes(id));
  const connected = new Reach(frame, setup).linkedTo(leader).filter((node) => members.includes(node));
  const served = idsOf(connected.filter((node) => !waitsForSnapshot(frame, leader, node)));
  const reached = halvesOf(leader.conf, (id) => served.includes(id));
  return { frame, setup, leader, members, connected, reached, isFlowing: hasFlowingWrites(frame) && decides(reached) };
}

/** Counts the voters that can acknowledge the leader's entries. A working link is not enough, because a voter of a later term rejects them. */
export function acknowledgersOf(frame: Frame, setup: ClusterSetup, leader: NodeView): readonly Half[] {
  const followers = idsOf(new Reach(frame, setup).acknowledgersOf(leader));
  return halvesOf(leader.conf, (id) => followers.includes(id));
}

/** Returns true if the run has committed the entry, whether or not any node still knows that. */
export type CommitTest = (entry: EntryId) => boolean;

/** `leaders`: those that run, by descending term. `wonTerm`: the latest term that has had a leader. */
export function leaderOutcome(
  frame: Frame,
  setup: ClusterSetup,
  leaders: readonly NodeView[],
  isCommitted: CommitTest,
  wonTerm: Term,
): SettledState {
  const cluster = clusterOf(frame, setup, leaders[0] as NodeView);
  const { leader, members, reached } = cluster;
  const nodes = [leader.id];
  const problem = staleLeader(clusterOf(frame, setup, leaders.at(-1) as NodeView), wonTerm) ?? uncommittedEntry(cluster, isCommitted);
  if (problem !== undefined) return problem;
  if (!idsOf(members).includes(leader.id)) return { type: 'leader-removed', leader, nodes };
  const acknowledgers = acknowledgersOf(frame, setup, leader);
  if (!decides(acknowledgers)) {
    // No repair helps if the links already connect a majority, part of which is in a later term.
    const remedy = decides(reached) ? undefined : majorityRepair(frame, setup, leader.conf);
    return { type: 'leader-alone', leader, reached: acknowledgers, nodes, remedy };
  }
  if (leader.conf.votersOutgoing.length > 0 && !leader.conf.autoLeave) return { type: 'joint', leader, nodes };
  return extraEntry(cluster) ?? servingLeader(cluster);
}

/** Returns the outcome of a leader that reaches a majority and has committed its log, whatever else holds. */
export function servingOutcome(frame: Frame, setup: ClusterSetup, leader: NodeView): SettledState {
  return servingLeader(clusterOf(frame, setup, leader));
}

function servingLeader(cluster: Cluster): SettledState {
  const { frame, setup, leader } = cluster;
  const stays = followsRaft(setup) && frame.manual === undefined && leaderForecast(frame, setup, leader) === 'can-commit';
  return (
    laggingFollowers(cluster) ?? { type: 'healthy', leader, reached: acknowledgersOf(frame, setup, leader), stays, nodes: [leader.id] }
  );
}

function staleLeader({ frame, setup, leader, members, reached }: Cluster, wonTerm: Term): SettledState | undefined {
  const later = frame.nodes.filter(({ term }) => term > leader.term);
  const successor = later.find((node) => isRunning(node) && node.state === 'StateLeader');
  const loyal = members.filter((node) => !later.includes(node));
  const wasReplaced = successor !== undefined || wonTerm > leader.term || later.some(({ log }) => lastIdOf(log).term > leader.term);
  if (!wasReplaced && (isMajorityFor(leader, loyal) || !decides(reached))) return undefined;
  const channels = new Channels(frame, setup);
  const isHeard = later.some((node) => channels.carries(leader, node, 'MsgHeartbeat'));
  const isIgnored = isHeard && followsRaft(setup) && setup.algorithm === undefined && !ignoresRivals(setup) && !setup.preVote;
  const isKeptApart = successor !== undefined && isVoter(successor.conf, leader.id) && !channels.carries(successor, leader, 'MsgHeartbeat');
  const remedy = isKeptApart ? repairOf(frame, setup, [], [successor, leader]) : undefined;
  const commits = successor !== undefined && frame.manual === undefined && leaderForecast(frame, setup, successor) === 'can-commit';
  const committer = commits && followsRaft(setup) ? successor.id : undefined;
  return { type: 'stale-leader', leader, later: idsOf(later), isIgnored, committer, nodes: [leader.id], remedy };
}

function uncommittedEntry(cluster: Cluster, isCommitted: CommitTest): SettledState | undefined {
  const { frame, setup, leader, reached } = cluster;
  const last = lastIndexOf(leader.log);
  if (leader.commit >= last || cluster.isFlowing) return undefined;
  const entries = entriesOf(leader.log).filter(({ index }) => index > leader.commit);
  const open = entries.filter((entry) => !isCommitted(entry));
  const copiesOf = (index: Index): readonly Half[] => halvesOf(leader.conf, (id) => idsOf(holdersOf(frame, leader, index)).includes(id));
  const isOlder = ({ term }: EntryId): boolean => !RULES.mayCommit(term, leader.term);
  const candidates = [
    ['change-stuck', open.find(({ type }) => type !== 'EntryNormal')],
    ['older-term', open.findLast((entry) => isOlder(entry) && (entry.index <= quorumIndex(leader) || decides(copiesOf(entry.index))))],
    ['uncommitted', open.at(-1)],
  ] as const;
  const [type, { index } = { index: last }] = candidates.find(([, entry]) => entry !== undefined) ?? ['commit-unknown' as const];
  const action = isOlder(lastIdOf(leader.log)) ? 'write' : 'heartbeat';
  return {
    type,
    leader,
    index,
    copies: copiesOf(index),
    nodes: [leader.id],
    entries: holdersOf(frame, leader, index).map(({ id }) => ({ node: id, index })),
    remedy: decides(reached) ? leaderAction(cluster, action) : majorityRepair(frame, setup, leader.conf),
    unreached: decides(reached) ? [] : outOfContact(cluster, cluster.members),
  };
}

/** Returns those of the nodes with which the leader can exchange no message at all. */
function outOfContact({ frame, leader }: Cluster, nodes: readonly NodeView[]): readonly NodeId[] {
  const isCutOff = ({ id }: NodeView): boolean =>
    isBlocked(linkBetween(frame.links, leader.id, id)) && isBlocked(linkBetween(frame.links, id, leader.id));
  return idsOf(nodes.filter((node) => !isRunning(node) || isCutOff(node)));
}

function extraEntry(cluster: Cluster): SettledState | undefined {
  const { frame, leader, members, connected } = cluster;
  for (const holder of members.filter(({ term }) => term <= leader.term)) {
    const isExtra = (index: Index): boolean =>
      index > Math.max(leader.log.snapshot.index, holder.log.snapshot.index) &&
      entryAt(holder.log, index)?.term !== entryAt(leader.log, index)?.term;
    let index = lastIndexOf(holder.log);
    if (!isExtra(index)) continue;
    while (isExtra(index - 1)) index -= 1;
    const holders = holdersOf(frame, holder, index);
    const isNext = index > lastIndexOf(leader.log) && holders.every((node) => connected.includes(node));
    const entries = holders.map(({ id }) => ({ node: id, index }));
    const remedy = isNext ? leaderAction(cluster, 'write') : undefined;
    const unreached = outOfContact(cluster, holders);
    return { type: 'extra-entry', leader, holder, index, nodes: idsOf(holders), entries, remedy, unreached };
  }
  return undefined;
}

/** Lists all followers that are behind, and explains those that are so in the same way as the first. */
function laggingFollowers(cluster: Cluster): SettledState | undefined {
  const { frame, setup, leader, members, connected } = cluster;
  const lacks = ({ log }: NodeView): boolean =>
    log.snapshot.index < leader.commit &&
    entryAt(log, leader.commit)?.term !== (entryAt(leader.log, leader.commit) ?? leader.log.snapshot).term;
  const causeOf = (node: NodeView): LagCause => {
    if (node.health !== 'up') return 'down';
    if (node.paused) return 'paused';
    if (connected.includes(node)) return 'unsent';
    return outOfContact(cluster, [node]).length > 0 ? 'cut' : 'unknown';
  };
  const lagging = members
    .filter((node) => !cluster.isFlowing || !connected.includes(node) || node.term !== leader.term)
    .filter((node) => lacks(node) || (node.health === 'up' && node.commit < leader.commit));
  const first = lagging.find(lacks) ?? lagging[0];
  if (first === undefined) return undefined;
  const cause = causeOf(first);
  const nodes = lagging.filter((node) => causeOf(node) === cause && lacks(node) === lacks(first));
  // A remedy must help every node that is behind.
  const repair = lacks(first) ? repairOf(frame, setup, lagging, [leader, ...lagging]) : undefined;
  const remedy = lagging.every((node) => causeOf(node) === 'unsent') ? leaderAction(cluster, 'heartbeat') : repair;
  const entries = entryAt(leader.log, leader.commit) === undefined ? [] : [{ node: leader.id, index: leader.commit }];
  return { type: 'behind', leader, all: idsOf(lagging), cause, lacksEntries: lacks(first), nodes: idsOf(nodes), entries, remedy };
}

/** A reply of a later term would depose the leader instead. In a timed run, heartbeats need no command. */
function leaderAction({ frame, setup, leader }: Cluster, action: 'write' | 'heartbeat'): Remedy | undefined {
  if (frame.manual === undefined) return action === 'write' && leaderForecast(frame, setup, leader) === 'can-commit' ? action : undefined;
  const isReliable = setup.loss === 0 && frame.links.every(({ cut }) => cut);
  const mayStepDown = setup.checkQuorum || leader.leadTransferee !== 0 || frame.nodes.some(({ term }) => term > leader.term);
  return isReliable && !mayStepDown ? action : undefined;
}

function holdersOf({ nodes }: Frame, owner: NodeView, index: Index): readonly NodeView[] {
  return nodes.filter(({ log }) => entryAt(log, index)?.term === entryAt(owner.log, index)?.term);
}
