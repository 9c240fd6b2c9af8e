/**
 * Simulates regions with epochs, as in TiKV. A description (`RegionInfo`) is a region's key range, epoch and members, as one replica knows
 * them. The epoch rises with every split and membership change, so a client with a stale description is corrected and retries.
 */
import type { NodeOutput, RegionInfo, RegionMessage } from '#node';
import type { NodeId } from '#raft';
import type { Command, VirtualTime } from '../command.ts';
import type { Frame, NodeView } from '../frame.ts';
import { lastIndexOf } from '../log-view.ts';
import type { DiskClock } from '../loop/machine.ts';
import { leaderOf, nodeOf } from '../role.ts';
import { type ClusterSetup, isThere, type Keys, LIMITS } from '../setup.ts';
import type { SharedResources, SimEvent, SimulationOptions, Upcoming } from '../world-types.ts';
import { isOlder, type PendingRetry, RegionClients, type RoutedRequest } from './clients.ts';
import { type Group, ManyGroups, type Plan, type Turn } from './groups.ts';
import { hasGap, KeyRangeMonitor } from './monitor-key-ranges.ts';
import { OrphanedReplicas } from './orphaned-replicas.ts';

/** The request that is sent in the current event, and the region that it is sent to. */
interface ActiveRequest {
  readonly request: RoutedRequest;
  readonly info: RegionInfo;
}

export class GroupsWithEpochs extends ManyGroups {
  private readonly clients: RegionClients;
  private readonly orphans: OrphanedReplicas;
  private activeRequest: ActiveRequest | undefined;
  /** The time of each region's last automatic split. */
  private readonly splitAt = new Map<number, VirtualTime>();
  /** A cache of each region's newest description, with the routing table (the frame's `keys`) from which it was computed. */
  private described: { readonly keys: Frame['keys']; readonly infos: readonly RegionInfo[] } | undefined;
  /** True if a replica has started or changed its description since the last check that every key has a region. */
  private needsGapCheck = false;
  /** True if a replica is removed in the event that is being settled. */
  private isLeaving = false;

  constructor(setup: ClusterSetup, seed: number, options?: SimulationOptions) {
    super(setup, seed, options);
    this.clients = new RegionClients(setup);
    this.orphans = new OrphanedReplicas(setup);
  }

  override settle(event: SimEvent, output: NodeOutput | undefined): Frame {
    const { activeRequest } = this;
    this.activeRequest = undefined;
    this.isLeaving = output?.groups?.some((group) => group.output.node.member?.isGone) === true;
    const frame = super.settle(event, output);
    const isAsked = event.event.type !== 'command' || event.event.note === undefined;
    const call = activeRequest && frame.regions?.[activeRequest.info.region - 1]?.calls.at(-1)?.call;
    if (activeRequest !== undefined && isAsked && call !== undefined)
      this.clients.recordCall(activeRequest.request, activeRequest.info, call);
    let region = 0;
    for (const own of frame.regions ?? []) {
      region += 1;
      if (own.number !== frame.number) continue;
      this.clients.collectReplies(region, own);
      this.orphans.update(region, own);
    }
    return frame;
  }

  protected override crossRegionHooks({ watched }: SimulationOptions): Pick<SharedResources, 'begins' | 'watch'> {
    const keyRanges = new KeyRangeMonitor();
    const watch: SharedResources['watch'] = (before, after) => {
      const found = keyRanges.check(before, after, after.member === before?.member ? NO_OTHER_REGIONS : this.infosOn(after.id));
      const isUncovered = this.checkForGap(after);
      this.needsGapCheck ||= after.incarnation !== before?.incarnation || after.member?.info !== before.member?.info;
      return isUncovered ? [...found, { property: 'one-owner', nodes: [after.id], term: after.term, index: after.applied }] : found;
    };
    return {
      begins: ({ id, view }, message) => createsReplica(message, view) && this.isNodeRunning(id),
      watch: watched === false ? undefined : watch,
    };
  }

  /**
   * Returns true if some keys belong to no region. It checks once after a replica has started or changed its description, but waits until
   * the replicas that a split has created have started.
   */
  private checkForGap(after: NodeView): boolean {
    if (!this.needsGapCheck || this.hasPendingStarts || this.placement.length < this.setup.regions.length) return false;
    this.needsGapCheck = false;
    const views = [after, ...(this.frame.regions ?? []).flatMap(({ nodes }) => nodes)];
    return views.every(({ faults }) => !faults.lost && !faults.damaged) && hasGap(views.flatMap(({ member }) => member?.info ?? []));
  }

  /** Returns the regions of the node's running replicas, as those replicas describe them. */
  private infosOn(node: NodeId): readonly RegionInfo[] {
    return this.groups.flatMap((group) => {
      const { health, member } = this.viewIn(group, node) ?? {};
      return health === 'up' && member?.isGone === false ? (member.info ?? []) : [];
    });
  }

  /** Returns true if all the node's replicas are up and not paused. A node without any replica counts as running. */
  protected isNodeRunning(node: NodeId): boolean {
    return this.groups.every((group) => {
      const { health, paused } = this.viewIn(group, node) ?? {};
      return !this.hasReplica(group, node) || (health === 'up' && paused === false);
    });
  }

  protected viewIn({ region }: Group, node: NodeId): NodeView | undefined {
    return this.frame.regions?.[region - 1]?.nodes[node - 1];
  }

  protected override hasReplica(group: Group, node: NodeId): boolean {
    const view = this.viewIn(group, node);
    return view !== undefined && isThere(view, group.setup) && (view.incarnation > 0 || group.region <= this.setup.regions.length);
  }

  /**
   * Returns false, because a node that has missed a split starts no replica by itself. A vote request or a heartbeat from the new region
   * creates one.
   */
  protected override needsReplica(): boolean {
    return false;
  }

  /** Returns the node's disk. The removal of a replica does not stop it, because the node's other replicas go on writing. */
  protected override disk(node: NodeId): DiskClock {
    const disk = super.disk(node);
    return { flush: (now, length) => disk.flush(now, length), stop: (now) => this.isLeaving || disk.stop(now) };
  }

  /** Returns the routing table after any splits. It also updates a region's entry whenever one of its replicas has a newer description. */
  protected override trackSplits(before: readonly Keys[], node: NodeId, frame: Frame): readonly Keys[] {
    const { info } = nodeOf(frame.nodes, node)?.member ?? {};
    const own = before.find(({ region }) => region === info?.region)?.info;
    const keys = super.trackSplits(before, node, frame);
    if (info === undefined || (own !== undefined && !isOlder(own, info))) return keys;
    // A region that has just been split off begins with the same members and epoch.
    return keys.map((each) => {
      if (each.region === info.region) return { ...each, from: info.from, on: info.members.map(([id]) => id), info };
      return each.info === undefined && own !== undefined
        ? { ...each, info: { ...info, region: each.region, from: each.from, to: own.to } }
        : each;
    });
  }

  private get placement(): readonly RegionInfo[] {
    const { keys } = this.frame;
    if (this.described?.keys !== keys) this.described = { keys, infos: (keys ?? []).flatMap(({ info }) => info ?? []) };
    return this.described?.infos ?? [];
  }

  protected override requestTurn(command: Command & { type: 'request' }, time: VirtualTime): Turn {
    const { node, op } = command;
    // Until every initial region has started a replica, there are no descriptions to route by.
    if (this.placement.length < this.setup.regions.length) return super.requestTurn(command, time);
    const request = { client: node, op, since: time };
    const info = this.clients.regionOf(request, this.placement);
    this.activeRequest = { request, info };
    const asked = nearest(info, node, () => true) ?? node;
    const group = this.groups[info.region - 1] as Group;
    if (this.runsWithoutReplica(group, asked)) {
      const event = { type: 'command', node: asked, command: { ...command, node: asked }, note: undefined } as const;
      return { group, event: group.simulation.requestWithoutReplica(asked, op, info.epoch.keys, event, time) };
    }
    return this.turnOf(group, { type: 'request', node: asked, op, version: info.epoch.keys }, time);
  }

  /**
   * Returns the first region whose leader should split it before `next`, with the command and its time. The region must have too many keys
   * and no unapplied entries, and its automatic splits are at least an election timeout apart.
   */
  private tooLarge(
    next: Upcoming | undefined,
  ): { readonly group: Group; readonly command: Command & { type: 'split' }; readonly time: VirtualTime } | undefined {
    const { regionKeys, tick, electionTick } = this.setup;
    if (regionKeys === 0 || this.groups.length >= LIMITS.regions) return undefined;
    for (const group of this.groups) {
      const leader = leaderOf(this.frame.regions?.[group.region - 1] ?? { nodes: [] });
      if (leader === undefined || leader.paused || leader.pairs.size <= regionKeys || leader.applied < lastIndexOf(leader.log)) continue;
      const before = this.splitAt.get(group.region);
      const time = Math.max(this.frame.time, before === undefined ? 0 : before + tick * electionTick);
      const key = [...leader.pairs.keys()].sort()[leader.pairs.size >> 1] ?? '';
      if (next === undefined || time < next.time) return { group, command: { type: 'split', node: leader.id, key }, time };
    }
    return undefined;
  }

  /**
   * Returns true if the node refuses requests for the region because it is running without a replica of it. Unless the option
   * `leaderMissing` is set, such a node does not reply, and the result is false.
   */
  private runsWithoutReplica(group: Group, node: NodeId): boolean {
    return (
      this.setup.leaderMissing > 0 && this.viewIn(group, node) !== undefined && !this.hasReplica(group, node) && this.isNodeRunning(node)
    );
  }

  protected override plan(): Plan | undefined {
    return this.removalNoticeBefore(this.autoSplitBefore(this.retryBefore(super.plan())));
  }

  /** Returns the event that tells a replica of its removal if it is due before `next`, and otherwise `next`. */
  private removalNoticeBefore(next: Plan | undefined): Plan | undefined {
    const orphan = this.orphans.next(this.frame, next?.upcoming);
    if (orphan === undefined) return next;
    const { region, node, life, time } = orphan;
    const group = this.groups[region - 1] as Group;
    return {
      upcoming: { region, type: 'timer', node, time },
      turns: () => [{ group, event: group.simulation.notifyRemoval(node, life, time) }],
    };
  }

  /** Returns the split of a region that is too large if it is due before `next`, and otherwise `next`. */
  private autoSplitBefore(next: Plan | undefined): Plan | undefined {
    const large = this.tooLarge(next?.upcoming);
    if (large === undefined) return next;
    const { group, command, time } = large;
    const { node } = command;
    const turns = () => {
      this.splitAt.set(group.region, time);
      const { event } = this.splitTurn(command, group, time);
      return [{ group, event: { ...event, event: { type: 'timer', node } as const } }];
    };
    return { upcoming: { region: group.region, type: 'timer', node, time }, turns };
  }

  /** Returns a client's retry if it is due before `next`, and otherwise `next`. */
  private retryBefore(next: Plan | undefined): Plan | undefined {
    const retry = this.clients.next(this.frame.time, next?.upcoming.time, (each) => this.addressOf(each).node !== undefined);
    if (retry === undefined) return next;
    const { info, node = 0 } = this.addressOf(retry);
    const time = Math.max(retry.due, this.frame.time);
    return { upcoming: { region: info.region, type: 'retry', node, time }, turns: () => [this.retryTurn(retry, info, node, time)] };
  }

  private retryTurn(retry: PendingRetry, info: RegionInfo, node: NodeId, time: VirtualTime): Turn {
    const group = this.groups[info.region - 1] as Group;
    this.clients.take(retry, time);
    this.activeRequest = { request: retry, info };
    const { op, because } = retry;
    const event = this.runsWithoutReplica(group, node)
      ? group.simulation.requestWithoutReplica(node, op, info.epoch.keys, { type: 'retry', node, call: 0, because }, time)
      : group.simulation.retryRequest(node, op, info.epoch.keys, because, time);
    return { group, event };
  }

  /** Returns the region and the node for a retry. The node is undefined if none of the region's nodes can reply. */
  private addressOf(retry: PendingRetry): { readonly info: RegionInfo; readonly node: NodeId | undefined } {
    const info = this.clients.regionOf(retry, this.placement);
    const { nodes = [] } = this.frame.regions?.[info.region - 1] ?? {};
    const group = this.groups[info.region - 1] as Group;
    const canReply = (id: NodeId) =>
      (nodes[id - 1]?.health === 'up' && nodes[id - 1]?.paused === false) || this.runsWithoutReplica(group, id);
    return { info, node: nearest(info, retry.near, canReply) };
  }
}

const NO_OTHER_REGIONS: readonly RegionInfo[] = [];

/** Returns the first of the region's nodes from `near` on that satisfies `fits`, and wraps around if there is none. */
function nearest({ members }: RegionInfo, near: NodeId, fits: (id: NodeId) => boolean): NodeId | undefined {
  const ids = members.map(([id]) => id).filter(fits);
  return ids.find((id) => id >= near) ?? ids[0];
}

/**
 * Returns true if a message creates the replica that it is addressed to. Only a request for a vote or a heartbeat with the commit index 0
 * does, and only if the node has no replica, or a tombstone with a lower replica ID (`life`).
 */
function createsReplica({ type, commit, envelope }: RegionMessage, { member }: NodeView): boolean {
  if (type !== 'MsgVote' && type !== 'MsgPreVote' && (type !== 'MsgHeartbeat' || commit > 0)) return false;
  return member === undefined || (member.isGone && (envelope?.to ?? 0) > member.life);
}
