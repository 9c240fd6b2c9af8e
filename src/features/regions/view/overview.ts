/** The model of the Regions view: the health of each region, and the replicas on each node. */
import type { ConfState, Index, NodeId, Term } from '#raft';
import { type Frame, lastIndexOf, leaderOf, type NodeView, nodeOf, type Operator } from '#sim';
import { roleOf } from '#view/frame';
import { pendingSplit } from '#view/log';
import { groupsOf } from '#view/network';
import { type Region, regionsOf } from './region.ts';

/**
 * `uninitialized`: created by a message, and waiting for a snapshot. `missing`: in the configuration or planned by an operator, but not
 * created yet. `stale`: removed from the configuration, but still running. `removed`: removed while its node is down.
 * `tombstone`: removed and deleted.
 */
export type ReplicaState =
  | 'leader'
  | 'follower'
  | 'pre-candidate'
  | 'candidate'
  | 'learner'
  | 'uninitialized'
  | 'missing'
  | 'down'
  | 'stale'
  | 'removed'
  | 'tombstone';

export interface Replica {
  readonly region: number;
  readonly node: NodeId;
  readonly state: ReplicaState;
  /** Set while an operator or a joint configuration adds or removes this replica. */
  readonly change: 'adding' | 'removing' | undefined;
  readonly isAsleep: boolean;
  readonly term: Term;
  readonly vote: NodeId;
  readonly last: Index;
  readonly applied: Index;
  readonly epoch: Region['epoch'];
}

export interface NodeColumn {
  readonly node: NodeId;
  /** 0: the node has no zone. */
  readonly zone: number;
  readonly state: 'up' | 'down' | 'stopped' | 'paused' | 'isolated' | 'draining';
  /** In key order. */
  readonly replicas: readonly Replica[];
}

export interface RegionSummary extends Pick<Region, 'region' | 'from' | 'to' | 'leader' | 'epoch'> {
  readonly voters: number;
  /** The largest number of running voters that can reach each other. */
  readonly available: number;
  /** `degraded`: a voter is unavailable. `unavailable`: no majority is left. */
  readonly health: 'healthy' | 'degraded' | 'unavailable';
  readonly isJoint: boolean;
  readonly isAsleep: boolean;
  readonly operator: Operator | undefined;
  /** The nodes between which a replica or the leadership is moving. */
  readonly move: readonly [from: NodeId, to: NodeId] | undefined;
  /** The key of a split that is in the leader's log and not applied yet. */
  readonly splitKey: string | undefined;
  /** The keys stored by the leader, or else by the replica that has applied the most. */
  readonly keys: readonly string[];
}

export interface Overview {
  /** In key order. */
  readonly regions: readonly RegionSummary[];
  /** Ordered by zone, then by node. */
  readonly columns: readonly NodeColumn[];
}

type Partitions = readonly (readonly NodeId[])[];

export function overviewOf(frame: Frame, zones: readonly number[]): Overview {
  const partitions = groupsOf(frame.nodes.length, frame.links);
  const replicas = frame.nodes.map((): Replica[] => []);
  const regions = regionsOf(frame).map((region) => {
    const group = frame.regions?.[region.region - 1] as Frame;
    const newest = newestReplica(group);
    const conf = newest?.conf ?? initialConf(region);
    const operator = frame.placement?.operators.find((each) => each.region === region.region);
    for (const node of group.nodes) {
      const state = replicaState(node, region, conf, operator);
      if (state === undefined) continue;
      const { id, term, vote, applied, log, member } = node;
      const isAsleep = region.members[id - 1]?.isAsleep ?? false;
      replicas[id - 1]?.push({
        region: region.region,
        node: id,
        state,
        change: changeOf(id, conf, operator),
        isAsleep,
        term,
        vote,
        last: lastIndexOf(log),
        applied,
        epoch: member?.info?.epoch,
      });
    }
    const { from, to, leader, epoch, members } = region;
    const running = members.filter((member) => member !== undefined && nodeOf(group.nodes, member.node)?.health === 'up');
    return {
      region: region.region,
      from,
      to,
      leader,
      epoch,
      ...availability(group, conf, partitions),
      isJoint: conf.votersOutgoing.length > 0,
      isAsleep: running.length > 0 && running.every((member) => member?.isAsleep),
      operator,
      move: moveOf(leader, conf, operator),
      splitKey: leader === 0 ? undefined : newest && pendingSplit(newest),
      keys: [...(newest?.pairs.keys() ?? [])].sort(),
    };
  });
  const columns = frame.nodes.map(({ id }) => ({
    node: id,
    zone: zones[id - 1] ?? 0,
    state: nodeState(frame, id, partitions),
    replicas: replicas[id - 1] ?? [],
  }));
  return { regions, columns: columns.sort((a, b) => a.zone - b.zone || a.node - b.node) };
}

/** Returns the replica with the newest configuration: the leader, or else the one that has applied the most. */
function newestReplica(group: Frame): NodeView | undefined {
  const initialized = group.nodes.filter(({ conf, member }) => conf.voters.length > 0 && !member?.isGone);
  return leaderOf(group) ?? initialized.sort((a, b) => b.applied - a.applied)[0];
}

/** The configuration of a region none of whose replicas has started. */
function initialConf({ members }: Region): ConfState {
  const voters = members.flatMap((member) => member?.node ?? []);
  return { voters, votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false };
}

/** Returns undefined if the node has nothing to do with the region. */
function replicaState(node: NodeView, region: Region, conf: ConfState, operator: Operator | undefined): ReplicaState | undefined {
  const member = region.members[node.id - 1];
  const isConfigured = [conf.voters, conf.votersOutgoing, conf.learners].some((ids) => ids.includes(node.id));
  const isWanted = isConfigured || operator?.goal.add === node.id;
  if (member === undefined) return isWanted ? 'missing' : undefined;
  if (member.standing === 'gone') return isWanted ? 'missing' : 'tombstone';
  if (member.standing === 'empty' && node.health === 'up') return 'uninitialized';
  if (!isWanted) return node.health === 'up' ? 'stale' : 'removed';
  switch (member.role) {
    case 'off':
      return 'missing';
    case 'down':
    case 'stopped':
      return 'down';
    default:
      return member.role;
  }
}

function moveOf(leader: NodeId, { voters, votersOutgoing }: ConfState, operator: Operator | undefined): RegionSummary['move'] {
  const {
    remove = votersOutgoing.find((id) => !voters.includes(id)),
    add = voters.find((id) => votersOutgoing.length > 0 && !votersOutgoing.includes(id)),
    lead,
  } = operator?.goal ?? {};
  if (lead !== undefined) return [leader, lead];
  return remove === undefined || add === undefined ? undefined : [remove, add];
}

function changeOf(node: NodeId, { voters, votersOutgoing }: ConfState, operator: Operator | undefined): Replica['change'] {
  if (operator?.goal.add === node) return 'adding';
  if (operator?.goal.remove === node) return 'removing';
  if (votersOutgoing.length === 0 || voters.includes(node) === votersOutgoing.includes(node)) return undefined;
  return voters.includes(node) ? 'adding' : 'removing';
}

/** In a joint configuration, counts the half that is worse off: both need a majority. */
function availability(group: Frame, conf: ConfState, partitions: Partitions): Pick<RegionSummary, 'voters' | 'available' | 'health'> {
  const isRunning = (id: NodeId) => {
    const node = nodeOf(group.nodes, id);
    return node?.health === 'up' && !node.paused;
  };
  const count = (voters: readonly NodeId[]) => ({
    voters: voters.length,
    available: Math.max(0, ...partitions.map((side) => voters.filter((id) => side.includes(id) && isRunning(id)).length)),
  });
  const [incoming, outgoing] = [count(conf.voters), count(conf.votersOutgoing)];
  const { voters, available } = outgoing.available * incoming.voters < incoming.available * outgoing.voters ? outgoing : incoming;
  return { voters, available, health: 2 * available <= voters ? 'unavailable' : available < voters ? 'degraded' : 'healthy' };
}

function nodeState(frame: Frame, id: NodeId, partitions: Partitions): NodeColumn['state'] {
  const views = (frame.regions ?? []).flatMap(({ nodes }) => nodeOf(nodes, id) ?? []);
  const roles = views.map(roleOf);
  const running = views.filter(({ health }) => health === 'up');
  if (running.length === 0) {
    const failure = (['stopped', 'down'] as const).find((role) => roles.includes(role));
    if (failure !== undefined) return failure;
  }
  if (views.some(({ paused }) => paused)) return 'paused';
  if (partitions.length > 1 && partitions.some((side) => side.length === 1 && side[0] === id)) return 'isolated';
  return frame.placement?.machines.some(({ node, isLeaving }) => node === id && isLeaving) ? 'draining' : 'up';
}
