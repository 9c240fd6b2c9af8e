/**
 * Simulates many regions on the same nodes. Each region has its own simulation, which shares the disks, the connections and the time with
 * the others. A frame is usually one region's turn. An event of a whole node or of the network is a turn of every region that it affects.
 */
import type { GroupInput, NodeConfig, NodeInput, NodeOutput } from '#node';
import type { NodeId } from '#raft';
import { assert } from '#raft';
import type { Command, VirtualTime } from '../command.ts';
import { hasScope } from '../command-table.ts';
import type { Cost } from '../cost.ts';
import type { Frame } from '../frame.ts';
import { hashTogether } from '../loop/frame-hash.ts';
import { type DiskClock, OwnDisk } from '../loop/machine.ts';
import { leaderOf } from '../role.ts';
import { type ClusterSetup, foundingKeys, isMember, type Keys, LIMITS, nodeConfig, regionOfKey, regionSetup } from '../setup.ts';
import { STREAM, streamSeed } from '../streams.ts';
import type { SharedResources, SimEvent, SimulationOptions, Upcoming, World } from '../world-types.ts';
import { GroupSimulation } from './group-simulation.ts';
import { seenFrom } from './region-frame.ts';
import { SharedDisk, SharedPipes } from './shared.ts';

export interface Group {
  /** The region's ID, counted from 1. */
  readonly region: number;
  readonly setup: ClusterSetup;
  readonly simulation: GroupSimulation;
  /** The region's next event, or undefined if it has none. */
  upcoming: Upcoming | undefined;
}

/** A replica that a split has created, and that has not started yet. */
interface PendingStart {
  readonly group: Group;
  readonly node: NodeId;
}

/** One region's part in a frame. */
export interface Turn {
  readonly group: Group;
  readonly event: SimEvent;
}

/** The next event of the run, unless a command comes first. */
export interface Plan {
  readonly upcoming: Upcoming;
  /** Takes the event, and returns the regions' turns, of which there may be none. Call it at most once, before anything else happens. */
  readonly turns: () => readonly Turn[];
}

export class ManyGroups implements World {
  readonly origin: Frame;
  protected readonly setup: ClusterSetup;
  protected readonly groups: Group[];
  private readonly seed: number;
  private readonly options: SimulationOptions;
  private readonly shared: SharedResources;
  protected readonly pipes: SharedPipes;
  private readonly disks = new Map<NodeId, DiskClock>();
  private readonly acts: { readonly command: Command; readonly at: VirtualTime }[] = [];
  protected frame: Frame;
  private readonly pendingStarts: PendingStart[] = [];
  /** The turns of the event that `next` has returned last. */
  private turns: readonly Turn[] = [];
  /** A cache of the plan, which is computed once for each frame. */
  private planned: { readonly frame: Frame; readonly plan: Plan | undefined } | undefined;

  constructor(setup: ClusterSetup, seed: number, options: SimulationOptions = {}) {
    const { apart = false } = options;
    this.setup = setup;
    this.pipes = new SharedPipes(setup, apart);
    const disk = (node: NodeId) => (apart ? undefined : this.disk(node));
    const shared = { head: () => this.frame.number, disk, pipes: this.pipes, ...this.crossRegionHooks(options) };
    this.seed = seed;
    this.options = options;
    this.shared = shared;
    this.groups = setup.regions.map((_, at) => {
      const own = regionSetup(setup, at + 1);
      const simulation = new GroupSimulation(own, seedOfRegion(seed, at + 1), options, shared);
      return { region: at + 1, setup: own, simulation, upcoming: undefined };
    });
    for (const group of this.groups) updateUpcoming(group);
    const regions = this.groups.map(({ simulation }) => simulation.origin);
    this.origin = { ...(regions[0] as Frame), hash: seed, regions, keys: foundingKeys(setup) };
    this.frame = this.origin;
  }

  /** Returns the callbacks that need to see all regions. Regions without epochs have none. */
  protected crossRegionHooks(_options: SimulationOptions): Pick<SharedResources, 'begins' | 'watch'> {
    return {};
  }

  get cost(): Readonly<Cost> {
    return this.pipes.cost;
  }

  configOf(node: NodeId): NodeConfig {
    return nodeConfig(this.setup, node);
  }

  act(command: Command, at: VirtualTime = 0): void {
    this.acts.push({ command, at });
  }

  peek(): Upcoming | undefined {
    const [act] = this.acts;
    if (act === undefined) return (this.planOfStart() ?? this.due)?.upcoming;
    return { type: 'command', node: 'node' in act.command ? act.command.node : 0, time: this.timeOf(act.at) };
  }

  next(): SimEvent | undefined {
    const act = this.acts.shift();
    const plan = act === undefined ? (this.planOfStart() ?? this.due) : undefined;
    this.turns = act === undefined ? (plan?.turns() ?? []) : this.turnsOf(act.command, this.timeOf(act.at));
    const [first] = this.turns;
    if (first === undefined) return plan && elsewhere(plan.upcoming.time);
    const groups: GroupInput[] = [];
    // Only the turns that have an input reach the node. For example, restarting a running node affects only its replicas that are down.
    let node = first.event.node;
    for (const { group, event } of this.turns) {
      if (event.input === undefined) continue;
      if (groups.length === 0) node = event.node;
      groups.push({ region: group.region, input: event.input });
    }
    return { time: first.event.time, node, input: inputOf(groups), event: first.event.event };
  }

  settle({ time, node }: SimEvent, output: NodeOutput | undefined): Frame {
    const number = this.frame.number + 1;
    const regions = (this.frame.regions ?? []).slice();
    const settled: Frame[] = [];
    const settle = ({ group, event }: Turn, answer: NodeOutput | undefined) => {
      const frame = group.simulation.settle(event, answer);
      regions[group.region - 1] = frame;
      settled.push(frame);
      updateUpcoming(group);
    };
    for (const turn of this.turns) {
      const answer = output?.groups?.find(({ region }) => region === turn.group.region);
      settle(turn, turn.event.input && answer?.output);
    }
    // A replica that fails stops the node's process, so the output also covers regions that had no turn.
    for (const { region, output: answer } of output?.groups ?? []) {
      if (this.turns.some(({ group }) => group.region === region)) continue;
      const group = this.groups[region - 1] as Group;
      settle(this.turnOf(group, { type: 'crash', node }, time), answer);
    }
    this.pipes.cost.kept += regions.length * 8;
    let keys = this.frame.keys ?? [];
    for (const frame of settled) keys = this.trackSplits(keys, node, frame);
    for (let region = regions.length; region < this.groups.length; region += 1)
      regions[region] = (this.groups[region] as Group).simulation.origin;
    const { placement, support } = this.frame;
    const together = { number, time, regions, keys, ...(placement && { placement }), ...(support && { support }) };
    this.frame = seenFrom(regions[0] as Frame, together, hashTogether(this.frame.hash, settled));
    return this.frame;
  }

  /**
   * Schedules the start of a replica for each split that the node has applied, and returns the routing table. The first node to apply a
   * split adds the new region to that table.
   */
  protected trackSplits(before: readonly Keys[], node: NodeId, { facts }: Frame): readonly Keys[] {
    let keys = before;
    for (const fact of facts) {
      const group = fact.type === 'SplitOff' ? this.groups[fact.region - 1] : undefined;
      if (fact.type !== 'SplitOff' || group === undefined) continue;
      const { region, setup } = group;
      const isPending = this.pendingStarts.some((start) => start.group === group && start.node === node);
      if ((fact.isNew || this.needsReplica(group, node)) && !isPending) this.pendingStarts.push({ group, node });
      if (keys.some((each) => each.region === region)) continue;
      const { on = [] } = setup.regions[0] ?? {};
      keys = [...keys, { region, from: fact.key, on }].sort((a, b) => (a.from < b.from ? -1 : 1));
    }
    return keys;
  }

  /** Returns true if a node that has learned of a split from a snapshot must still start its replica of the new region. */
  protected needsReplica(group: Group, node: NodeId): boolean {
    return !this.runs(group, node);
  }

  protected runs({ region }: Group, node: NodeId): boolean {
    return this.frame.regions?.[region - 1]?.nodes[node - 1]?.health === 'up';
  }

  protected get hasPendingStarts(): boolean {
    return this.pendingStarts.length > 0;
  }

  /** Returns the first pending start whose node is running. */
  private nextStart(): PendingStart | undefined {
    return this.pendingStarts.find(({ node }) => this.groups.some((group) => this.runs(group, node)));
  }

  /**
   * Creates the region that a split will produce, and returns its ID. Its replicas start as their nodes apply the split. The one on the
   * node of the parent's leader gets the shortest election timeout.
   */
  private createRegion(from: string, parent: Group, time: VirtualTime): number {
    const region = this.groups.length + 1;
    const own = this.frame.regions?.[parent.region - 1] ?? this.frame;
    const leader = leaderOf(own);
    const on = leader?.conf.voters ?? parent.setup.regions[0]?.on ?? [];
    const firstTimeouts = own.nodes.map(({ id }) => (id === leader?.id ? 1 : 0));
    const setup = { ...this.setup, voters: own.nodes.length, firstTimeouts, regions: [{ from, on }] };
    const simulation = new GroupSimulation(setup, seedOfRegion(this.seed, region), this.options, { ...this.shared, isUnborn: true });
    simulation.inheritFaults(own, time);
    this.groups.push({ region, setup, simulation, upcoming: undefined });
    return region;
  }

  protected disk(node: NodeId): DiskClock {
    const disk = this.disks.get(node) ?? (this.setup.syncEachRegion ? new OwnDisk() : new SharedDisk());
    this.disks.set(node, disk);
    return disk;
  }

  /** Returns the time for a command, which is neither before the last frame nor after the next event. */
  private timeOf(at: VirtualTime): VirtualTime {
    return Math.max(this.frame.time, Math.min(at, this.due?.upcoming.time ?? at));
  }

  private get due(): Plan | undefined {
    if (this.planned?.frame !== this.frame) this.planned = { frame: this.frame, plan: this.plan() };
    return this.planned.plan;
  }

  protected plan(): Plan | undefined {
    const group = this.soonest();
    return group?.upcoming && { upcoming: group.upcoming, turns: () => this.turnsWith(group) };
  }

  /** Returns the region whose event is next. A tie goes to the lowest region ID, except that nodes boot in the order of their IDs. */
  private soonest(): Group | undefined {
    return this.groups.reduce<Group | undefined>((best, group) => {
      if (group.upcoming === undefined) return best;
      return best?.upcoming === undefined || isBefore(group.upcoming, best.upcoming) ? group : best;
    }, undefined);
  }

  private planOfStart(): Plan | undefined {
    const start = this.nextStart();
    if (start === undefined) return undefined;
    const { group, node } = start;
    const { time } = this.frame;
    const turns = () => {
      this.pendingStarts.splice(this.pendingStarts.indexOf(start), 1);
      // The new replica inherits the faults that users have given to its node since the region was created.
      const there = this.groups.find((each) => this.runs(each, node));
      const { nodes = [] } = this.frame.regions?.[(there?.region ?? 1) - 1] ?? {};
      group.simulation.inheritFaults({ nodes: nodes.filter(({ id }) => id === node), links: [] }, time);
      return [{ group, event: group.simulation.startReplica(node, time) }];
    };
    return { upcoming: { region: group.region, type: 'boot', node, time }, turns };
  }

  /** Takes the next event of a region. If that boots a node, all the node's replicas that are due boot with it. */
  private turnsWith(first: Group): readonly Turn[] {
    const { type, node, time } = first.upcoming as Upcoming;
    const isSame = ({ upcoming }: Group) => upcoming?.type === 'boot' && upcoming.node === node && upcoming.time === time;
    const groups = type === 'boot' ? this.groups.filter(isSame) : [first];
    return groups.map((group) => ({ group, event: group.simulation.next() as SimEvent }));
  }

  private turnsOf(command: Command, time: VirtualTime): readonly Turn[] {
    const { region = 1, ...plain } = command;
    if (command.type === 'heartbeats') this.pipes.way = command.way;
    if (command.type === 'request') return [this.requestTurn(command, time)];
    const one = this.groups[region - 1] ?? this.groups[0];
    assert(one !== undefined, 'there is a region');
    if (command.type === 'split') return [this.splitTurn(command, one, time)];
    if (hasScope(command, 'region') || hasScope(command, 'message')) return [this.turnOf(one, plain as Command, time)];
    const members = 'node' in command ? this.groups.filter((group) => this.hasReplica(group, command.node)) : this.groups;
    // One failed fsync stops the whole node, so only one region gets this command.
    const concerned = command.type === 'fail-flush' ? members.slice(0, 1) : members;
    return (concerned.length === 0 ? [one] : concerned).map((group) => this.turnOf(group, plain as Command, time));
  }

  /** Returns true if the node has started a replica of the region, or was set up with one. */
  protected hasReplica({ region, setup }: Group, node: NodeId): boolean {
    const hasStarted = (this.frame.regions?.[region - 1]?.nodes[node - 1]?.incarnation ?? 0) > 0;
    return isMember(setup, node) && (hasStarted || region <= this.setup.regions.length);
  }

  protected splitTurn({ node, key }: Command & { type: 'split' }, one: Group, time: VirtualTime): Turn {
    const at = this.frame.keys?.findIndex(({ region }) => region === one.region) ?? -1;
    const [own, next] = this.frame.keys?.slice(at) ?? [];
    const isInside = at >= 0 && own !== undefined && own.from < key && (next === undefined || key < next.from);
    const into = isInside && this.runs(one, node) && this.groups.length < LIMITS.regions ? this.createRegion(key, one, time) : 0;
    return this.turnOf(one, { type: 'split', node, key, into }, time);
  }

  /** Routes a request to the region that holds its key. It goes to the given node if that has a replica, and else to the next that does. */
  protected requestTurn({ node, op }: Command & { type: 'request' }, time: VirtualTime): Turn {
    const group = this.groups[regionOfKey(this.frame.keys ?? [], op.key) - 1] as Group;
    const { on = [] } = group.setup.regions[0] ?? {};
    const asked = on.includes(node) ? node : (on.toSorted((a, b) => a - b).find((id) => id > node) ?? Math.min(...on));
    return this.turnOf(group, { type: 'request', node: asked, op }, time);
  }

  protected turnOf(group: Group, command: Command, time: VirtualTime): Turn {
    group.simulation.act(command, time);
    return { group, event: group.simulation.next() as SimEvent };
  }
}

function updateUpcoming(group: Group): void {
  const { region } = group;
  const next = group.simulation.peek();
  group.upcoming = next && { region, type: next.type, node: next.node, time: next.time };
}

/** Combines the regions' inputs into one. A start or a crash keeps its type, because the node's host must see its process begin or end. */
function inputOf(groups: readonly GroupInput[]): NodeInput | undefined {
  const input = groups[0]?.input;
  if (input === undefined) return undefined;
  return input.type === 'start' || input.type === 'crash' ? { ...input, groups } : { type: 'tick', ticks: 0, groups };
}

function elsewhere(time: VirtualTime): SimEvent {
  return { time, node: 0, input: undefined, event: { type: 'elsewhere', node: 0, region: 0, on: 0 } };
}

/** Returns the seed of a region, so that each region has its own random numbers. */
export function seedOfRegion(seed: number, region: number): number {
  return streamSeed(seed, STREAM.region, region, 0);
}

function isBefore(a: Upcoming, b: Upcoming): boolean {
  return a.time < b.time || (a.time === b.time && a.type === 'boot' && a.node < b.node);
}
