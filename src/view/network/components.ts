/**
 * The part of the forecast that takes quadratic time: which nodes can influence each other, and which of them reach a quorum.
 * It depends on links, faults, roles and configurations only, so consecutive frames share one result.
 */
import type { ConfState, MessageType, NodeId } from '#raft';
import type { ClusterSetup, Frame, LinkView, NodeView } from '#sim';
import { Channels, hasMajority, isHealthy, isMajorityFor, isRunning, isStalled, nodeOf, Reach } from '#sim';
import { isVoter } from './reach.ts';

const REPLICATION: readonly MessageType[] = ['MsgApp', 'MsgAppResp', 'MsgHeartbeat', 'MsgHeartbeatResp', 'MsgSnap'];
const ELECTION: readonly MessageType[] = ['MsgVote', 'MsgVoteResp'];
const PRE_VOTE: readonly MessageType[] = ['MsgPreVote', 'MsgPreVoteResp'];

/** A node whose clock is this much faster than another's may start every election before the other can. */
const TOLERATED_SKEW = 1.2;

/** Why no set of nodes is certain to elect a leader that commits. */
export type Doubt = { readonly type: 'stuck-leader'; readonly leader: NodeId } | { readonly type: 'timing' | 'disk' | 'links' | 'logs' };

/** Running nodes that are connected by links that are open in at least one direction. No message leaves or enters a component. */
export interface Component {
  readonly nodes: readonly NodeId[];
  /** The configuration of its members; undefined if it has none. */
  readonly conf: ConfState | undefined;
  /** False if its members disagree on the configuration. */
  readonly hasOneConf: boolean;
  /** Nodes to which a majority may send acknowledgements. */
  readonly mayReplicate: ReadonlySet<NodeId>;
  /** Voters to which a majority may send votes. */
  readonly mayWin: ReadonlySet<NodeId>;
  /** Nodes that commit new entries for as long as they are leader. */
  readonly replicates: ReadonlySet<NodeId>;
  /** Voters that each reach a majority within this set. The one with the most up-to-date log can win, and then commits. */
  readonly core: ReadonlySet<NodeId>;
  /** If the core is empty: each voter with the voters that it reaches. Whether they would vote for it depends on the logs. */
  readonly hubs: ReadonlyMap<NodeId, readonly NodeId[]>;
  /** Set if the core is empty. */
  readonly doubt: Doubt | undefined;
}

interface Cached {
  readonly inputs: readonly unknown[];
  readonly components: readonly Component[];
}

const CACHE = new WeakMap<readonly LinkView[], Cached>();

export function componentsOf(frame: Frame, setup: ClusterSetup): readonly Component[] {
  const inputs: unknown[] = [setup];
  // A node's term matters only in comparison with the leaders' terms.
  const leaderTerms = frame.nodes.filter(({ state }) => state === 'StateLeader').map(({ term }) => term);
  for (const node of frame.nodes) {
    const { health, paused, faults, conf, state, term } = node;
    inputs.push(
      health,
      paused,
      faults,
      conf,
      state === 'StateLeader',
      leaderTerms.filter((each) => each < term).length,
      isStalled(node, frame.time, setup),
    );
  }
  const cached = CACHE.get(frame.links);
  if (cached?.inputs.length === inputs.length && cached.inputs.every((input, i) => input === inputs[i])) return cached.components;
  const channels = new Channels(frame, setup);
  const components = connectedNodes(frame, channels).map((nodes) => analyse(frame, setup, channels, nodes));
  CACHE.set(frame.links, { inputs, components });
  return components;
}

function connectedNodes(frame: Frame, channels: Channels): readonly (readonly NodeView[])[] {
  const left = new Set(frame.nodes.filter(isRunning));
  const components: NodeView[][] = [];
  for (const first of left) {
    const component = [first];
    left.delete(first);
    for (const node of component) {
      for (const other of left) {
        if (channels.isCut(node, other) && channels.isCut(other, node)) continue;
        component.push(other);
        left.delete(other);
      }
    }
    components.push(component);
  }
  return components;
}

type Relation = (node: NodeView, voter: NodeView) => boolean;

function isRelatedToMajority({ nodes }: Frame, node: NodeView, related: Relation): boolean {
  const counts = (id: NodeId): boolean => {
    const voter = nodeOf(nodes, id);
    return isRunning(voter) && related(node, voter);
  };
  return node.conf.voters.length > 0 && hasMajority(node.conf, counts);
}

/** The largest subset in which every node is related to a majority. */
function coreOf(frame: Frame, nodes: readonly NodeView[], related: Relation): ReadonlySet<NodeId> {
  const core = new Set(nodes.map(({ id }) => id));
  const isInside: Relation = (node, voter) => core.has(voter.id) && related(node, voter);
  for (let size = 0; size !== core.size;) {
    size = core.size;
    for (const node of nodes) if (core.has(node.id) && !isRelatedToMajority(frame, node, isInside)) core.delete(node.id);
  }
  return core;
}

export function isSameConf(a: ConfState, b: ConfState): boolean {
  const isSame = (x: readonly NodeId[], y: readonly NodeId[]): boolean => x.length === y.length && x.every((id, i) => id === y[i]);
  return isSame(a.voters, b.voters) && isSame(a.votersOutgoing, b.votersOutgoing) && isSame(a.learners, b.learners);
}

/** Ignores nodes that are in no configuration: they have not joined yet, or know that they were removed. */
function sharedConf(nodes: readonly NodeView[]): Pick<Component, 'conf' | 'hasOneConf'> {
  const listed = new Set(nodes.flatMap(({ conf }) => [...conf.voters, ...conf.votersOutgoing, ...conf.learners]));
  const confs = nodes.filter(({ id, state }) => state === 'StateLeader' || listed.has(id)).map(({ conf }) => conf);
  const [conf] = confs;
  return { conf, hasOneConf: conf === undefined || confs.every((each) => isSameConf(each, conf)) };
}

function analyse(frame: Frame, setup: ClusterSetup, channels: Channels, nodes: readonly NodeView[]): Component {
  const voters = nodes.filter(({ id, conf }) => isVoter(conf, id));
  const withMajority = (among: readonly NodeView[], related: Relation): ReadonlySet<NodeId> =>
    new Set(among.filter((node) => isRelatedToMajority(frame, node, related)).map(({ id }) => id));
  const reach = new Reach(frame, setup);
  const linked = nodes.filter((node) => node.conf.voters.length > 0 && isMajorityFor(node, reach.linkedTo(node)));
  const mayReplicate = new Set(linked.map(({ id }) => id));
  const mayWin = new Set(voters.filter((node) => reach.canGetVotes(node)).map(({ id }) => id));
  const replicates = withMajority(voters.filter(isHealthy), (a, b) => isHealthy(b) && channels.isDependable(a, b, REPLICATION));

  // A leader that cannot commit may still keep its followers from starting an election.
  const mayHearMajority: Relation = (a, b) => channels.carries(b, a, 'MsgHeartbeatResp') || channels.carries(b, a, 'MsgAppResp') || a === b;
  const stuck = nodes.filter((node) => {
    if (replicates.has(node.id)) return false;
    return (
      mayWin.has(node.id) || (node.state === 'StateLeader' && (!setup.checkQuorum || isRelatedToMajority(frame, node, mayHearMajority)))
    );
  });
  const mayFollow = (node: NodeView, leader: NodeView): boolean =>
    (mayWin.has(leader.id) || node.term <= leader.term) &&
    (node === leader || channels.carries(leader, node, 'MsgHeartbeat') || channels.carries(leader, node, 'MsgApp'));

  const needed = [...REPLICATION, ...ELECTION, ...(setup.preVote ? PRE_VOTE : [])];
  const isDependable: Relation = (a, b) => channels.isDependable(a, b, needed);
  const healthy = voters.filter(isHealthy);
  const free = healthy.filter((node) => !stuck.some((leader) => mayFollow(node, leader)));
  const ticks = voters.map(({ faults }) => faults.tickPerMille);
  const isSkewed = Math.max(...ticks) > TOLERATED_SKEW * Math.min(...ticks);
  const isGood: Relation = (a, b) => isDependable(a, b) && channels.isTimely(a, b);
  const core = coreOf(frame, isSkewed ? [] : free, isGood);
  // A slow node that wins once may outdate a hub's log and never win again.
  const mayUseHubs = core.size === 0 && !isSkewed && withMajority(healthy, (a, b) => isHealthy(b) && isGood(a, b)).size === mayWin.size;
  const hubs = new Map((mayUseHubs ? free : []).map((hub) => [hub.id, free.filter((voter) => isGood(hub, voter)).map(({ id }) => id)]));

  // Drops one requirement after the other until there is a core.
  const doubt = (): Doubt => {
    const hasCore = (among: readonly NodeView[]): boolean => coreOf(frame, among, isDependable).size > 0;
    if (hasCore(free)) return { type: 'timing' };
    const leader = stuck.find(({ state }) => state === 'StateLeader');
    if (hasCore(healthy) && leader !== undefined) return { type: 'stuck-leader', leader: leader.id };
    if (hasCore(voters) && healthy.length < voters.length) return { type: 'disk' };
    return { type: !hasCore(voters) && withMajority(healthy, isDependable).size > 0 ? 'logs' : 'links' };
  };
  return {
    nodes: nodes.map(({ id }) => id),
    ...sharedConf(nodes),
    mayReplicate,
    mayWin,
    replicates,
    core,
    hubs,
    doubt: core.size > 0 ? undefined : doubt(),
  };
}
