/** Regions as in TiKV: what is known of a region has an epoch, and a client that knows an old one is corrected and asks again. */
import type { NodeOutput, RegionInfo, RegionMessage } from '#node';
import type { NodeId } from '#raft';
import type { Command, VirtualTime } from '../command.ts';
import type { Frame, NodeView } from '../frame.ts';
import { lastIndexOf } from '../log-view.ts';
import type { DiskClock } from '../loop/machine.ts';
import { leaderOf, nodeOf } from '../role.ts';
import { type ClusterSetup, isThere, type Keys, LIMITS } from '../setup.ts';
import type { Shared, SimEvent, SimulationOptions, Upcoming } from '../world-types.ts';
import { isOlder, type PendingRetry, RegionClients, type RoutedRequest } from './clients.ts';
import { type Group, ManyGroups, type Plan, type Turn } from './groups.ts';
import { hasGap, KeyRangeMonitor } from './monitor-key-ranges.ts';
import { OrphanedReplicas } from './orphaned-replicas.ts';

/** Who asks which region in the event that is under way. */
interface ActiveRequest {
  readonly request: RoutedRequest;
  readonly info: RegionInfo;
}

export class GroupsWithEpochs extends ManyGroups {
  private readonly clients: RegionClients;
  private readonly orphans: OrphanedReplicas;
  private activeRequest: ActiveRequest | undefined;
  /** When a region has last split itself. */
  private readonly splitAt = new Map<number, VirtualTime>();
  /** What placement knows, by the list that it was read from. */
  private described: { readonly keys: Frame['keys']; readonly infos: readonly RegionInfo[] } | undefined;
  /** A member has started or has another description, and nobody has asked yet whether each key still has a region. */
  private needsGapCheck = false;
  /** A member leaves in the event that is settled. */
  private isLeaving = false;

  constructor(setup: ClusterSetup, seed: number, options?: SimulationOptions) {
    super(setup, seed, options);
    this.clients = new RegionClients(setup);
    this.orphans = new OrphanedReplicas(setup);
  }

  override settle(event: SimEvent, output: NodeOutput | undefined): Frame {
    const { activeRequest: asking } = this;
    this.activeRequest = undefined;
    this.isLeaving = output?.groups?.some((group) => group.output.node.member?.isGone) === true;
    const frame = super.settle(event, output);
    const isAsked = event.event.type !== 'command' || event.event.note === undefined;
    const call = asking && frame.regions?.[asking.info.region - 1]?.calls.at(-1)?.call;
    if (asking !== undefined && isAsked && call !== undefined) this.clients.recordCall(asking.request, asking.info, call);
    let region = 0;
    for (const own of frame.regions ?? []) {
      region += 1;
      if (own.number !== frame.number) continue;
      this.clients.collectReplies(region, own);
      this.orphans.update(region, own);
    }
    return frame;
  }

  protected override crossRegionHooks({ watched }: SimulationOptions): Pick<Shared, 'begins' | 'watch'> {
    const borders = new KeyRangeMonitor();
    const watch: Shared['watch'] = (before, after) => {
      const found = borders.check(before, after, after.member === before?.member ? NO_OTHER_REGIONS : this.infosOn(after.id));
      const isBare = this.checkForGap(after);
      this.needsGapCheck ||= after.incarnation !== before?.incarnation || after.member?.info !== before.member?.info;
      return isBare ? [...found, { property: 'one-owner', nodes: [after.id], term: after.term, index: after.applied }] : found;
    };
    return {
      begins: ({ id, view }, message) => createsReplica(message, view) && this.isNodeRunning(id),
      watch: watched === false ? undefined : watch,
    };
  }

  /** Some keys are in no region. Asked once after a start or a new description, when all members have had their turn. */
  private checkForGap(after: NodeView): boolean {
    if (!this.needsGapCheck || this.hasPendingStarts || this.placement.length < this.setup.regions.length) return false;
    this.needsGapCheck = false;
    const views = [after, ...(this.frame.regions ?? []).flatMap(({ nodes }) => nodes)];
    return views.every(({ faults }) => !faults.lost && !faults.damaged) && hasGap(views.flatMap(({ member }) => member?.info ?? []));
  }

  /** What the members on that node say of their regions. */
  private infosOn(node: NodeId): readonly RegionInfo[] {
    return this.groups.flatMap((group) => {
      const { health, member } = this.viewIn(group, node) ?? {};
      return health === 'up' && member?.isGone === false ? (member.info ?? []) : [];
    });
  }

  /** A machine without any member runs, too. */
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

  /** The members of the new region will send for it. */
  protected override needsReplica(): boolean {
    return false;
  }

  /** One that leaves stops no disk: the others go on writing. */
  protected override disk(node: NodeId): DiskClock {
    const disk = super.disk(node);
    return { flush: (now, length) => disk.flush(now, length), stop: (now) => this.isLeaving || disk.stop(now) };
  }

  /** The newest member's description of a region is the true one. */
  protected override trackSplits(before: readonly Keys[], node: NodeId, frame: Frame): readonly Keys[] {
    const { info } = nodeOf(frame.nodes, node)?.member ?? {};
    const own = before.find(({ region }) => region === info?.region)?.info;
    const keys = super.trackSplits(before, node, frame);
    if (info === undefined || (own !== undefined && !isOlder(own, info))) return keys;
    // What has just split off begins with the same members.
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
    // Before any member runs.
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

  /** The first region that has too many keys, with nothing under way, and when its leader splits it: not again before an election timeout is over. */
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

  /** The node runs and has no member of that region; in runs from before it says nothing. */
  private runsWithoutReplica(group: Group, node: NodeId): boolean {
    return (
      this.setup.leaderMissing > 0 && this.viewIn(group, node) !== undefined && !this.hasReplica(group, node) && this.isNodeRunning(node)
    );
  }

  protected override plan(): Plan | undefined {
    return this.removalNoticeBefore(this.autoSplitBefore(this.retryBefore(super.plan())));
  }

  private removalNoticeBefore(next: Plan | undefined): Plan | undefined {
    const lost = this.orphans.next(this.frame, next?.upcoming);
    if (lost === undefined) return next;
    const { region, node, life, time } = lost;
    const group = this.groups[region - 1] as Group;
    return {
      upcoming: { region, type: 'timer', node, time },
      turns: () => [{ group, event: group.simulation.notifyRemoval(node, life, time) }],
    };
  }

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

  private retryBefore(next: Plan | undefined): Plan | undefined {
    const again = this.clients.next(this.frame.time, next?.upcoming.time, (each) => this.addressOf(each).node !== undefined);
    if (again === undefined) return next;
    const { info, node = 0 } = this.addressOf(again);
    const time = Math.max(again.due, this.frame.time);
    return { upcoming: { region: info.region, type: 'retry', node, time }, turns: () => [this.retryTurn(again, info, node, time)] };
  }

  private retryTurn(again: PendingRetry, info: RegionInfo, node: NodeId, time: VirtualTime): Turn {
    const group = this.groups[info.region - 1] as Group;
    this.clients.take(again, time);
    this.activeRequest = { request: again, info };
    const { op, because } = again;
    const event = this.runsWithoutReplica(group, node)
      ? group.simulation.requestWithoutReplica(node, op, info.epoch.keys, { type: 'retry', node, call: 0, because }, time)
      : group.simulation.retryRequest(node, op, info.epoch.keys, because, time);
    return { group, event };
  }

  /** Of a region that nobody answers for the node is undefined. */
  private addressOf(again: PendingRetry): { readonly info: RegionInfo; readonly node: NodeId | undefined } {
    const info = this.clients.regionOf(again, this.placement);
    const { nodes = [] } = this.frame.regions?.[info.region - 1] ?? {};
    const group = this.groups[info.region - 1] as Group;
    const answers = (id: NodeId) =>
      (nodes[id - 1]?.health === 'up' && nodes[id - 1]?.paused === false) || this.runsWithoutReplica(group, id);
    return { info, node: nearest(info, again.near, answers) };
  }
}

const NO_OTHER_REGIONS: readonly RegionInfo[] = [];

/** That node if it is a member, else the next one that is. */
function nearest({ members }: RegionInfo, near: NodeId, fits: (id: NodeId) => boolean): NodeId | undefined {
  const ids = members.map(([id]) => id).filter(fits);
  return ids.find((id) => id >= near) ?? ids[0];
}

/** Votes are asked of who is to be a member, and a leader greets a new one; what else comes before those is lost. */
function createsReplica({ type, commit, envelope }: RegionMessage, { member }: NodeView): boolean {
  if (type !== 'MsgVote' && type !== 'MsgPreVote' && (type !== 'MsgHeartbeat' || commit > 0)) return false;
  return member === undefined || (member.isGone && (envelope?.to ?? 0) > member.life);
}
