/**
 * The world as values: queue, network, disks' timing and the virtual clock. `next()` says what is due and what to ask which machine;
 * `settle()` folds in what came of it and gives the next frame. Nothing here waits, and nothing here knows where machines run.
 */

import type { AnyFact, ClientOp, HostInput, NodeConfig, NodeInput, NodeOutput, PeerMessage, StorageThread } from '#node';
import type { NodeId } from '#raft';
import { assert, assertNever } from '#raft';
import { Agenda } from './agenda.ts';
import { Calls } from './calls.ts';
import type { Command, FrameNumber, MessageId, VirtualTime } from './command.ts';
import { hasScope } from './command-table.ts';
import { type Plan, plan } from './commands.ts';
import { BYTES, type Cost } from './cost.ts';
import { EtcdHosts } from './etcd-hosts.ts';
import { EventQueue, type QueueItem } from './event-queue.ts';
import type { Frame, FrameEvent, NodeView, Violation } from './frame.ts';
import { hashFrame } from './frame-hash.ts';
import { withWholeLog } from './given-start.ts';
import { Machine } from './machine.ts';
import { applyToMachine } from './machine-commands.ts';
import { ManualMode } from './manual-mode.ts';
import { Clusters } from './monitors/clusters.ts';
import type { Finding } from './monitors/monitor.ts';
import { Monitors } from './monitors/monitors.ts';
import { applyToMessage } from './network/message-commands.ts';
import { Network } from './network/network.ts';
import { latestExchange } from './raftexample.ts';
import type { ClusterSetup } from './setup.ts';
import { foundingIds, isMember, LIMITS, nodeConfig } from './setup.ts';
import { hasSteadyClient, SteadyClient } from './steady-client.ts';
import { STREAM, streamSeed } from './streams.ts';
import { EtcdNetwork } from './variants/etcd-network.ts';
import { RegionNetwork } from './variants/region-network.ts';
import type { Shared, SimEvent, SimulationOptions, Upcoming, World } from './world-types.ts';

const NO_FACTS: readonly AnyFact[] = [];
const NO_VIOLATIONS: readonly Violation[] = [];

/** A command that waits to be the next event. */
interface PlannedAct {
  readonly command: Command;
  readonly at: VirtualTime;
}

export class Simulation implements World {
  /** Frame 0. */
  readonly origin: Frame;
  protected readonly setup: ClusterSetup;
  protected readonly seed: number;
  private readonly eager: boolean;
  protected readonly queue = new EventQueue();
  protected readonly network: Network;
  private droppedBefore = 0;
  protected readonly calls: Calls;
  private readonly monitors: Monitors | Clusters | undefined;
  private readonly machines: Machine[] = [];
  protected readonly agenda: Agenda;
  private readonly manual: ManualMode;
  private steady: SteadyClient | undefined;
  private readonly acts: PlannedAct[] = [];
  private readonly etcd: { readonly hosts: EtcdHosts; readonly clusters: Clusters } | undefined;
  protected readonly shared: Shared | undefined;
  protected frame: Frame;
  /** Frames made here; the frames of other groups count too where there are any. */
  private made = 0;

  constructor(setup: ClusterSetup, seed: number, options: SimulationOptions = {}, shared?: Shared) {
    this.shared = shared;
    this.setup = setup;
    this.seed = seed;
    this.eager = options.eagerTicks ?? false;
    this.calls = new Calls(setup.clientRetries);
    this.network = shared?.pipes
      ? new RegionNetwork(setup, seed, this.queue, shared.pipes)
      : new (setup.etcd ? EtcdNetwork : Network)(setup, seed, this.queue);
    this.agenda = new Agenda(this.queue, this.network, this.calls, this.machines, setup.etcd ? isForShell : shared?.begins);
    this.manual = new ManualMode(setup, this.queue, this.agenda, this.network, this.machines);
    const viewOf = (node: NodeId) => this.machines[node - 1]?.view;
    this.etcd = setup.etcd
      ? { hosts: new EtcdHosts(this.network as EtcdNetwork, this.machines), clusters: new Clusters(setup, viewOf) }
      : undefined;
    this.monitors = this.etcd?.clusters ?? (options.watched === false ? undefined : new Monitors(setup, viewOf));
    for (const id of foundingIds(setup)) this.addMachine(id, 0);
    if (setup.given !== undefined && this.monitors instanceof Monitors) this.monitors.startFrom(this.machines.map(withWholeLog));
    this.origin = {
      number: 0,
      time: 0,
      event: { type: 'origin' },
      nodes: this.machines.map((machine) => machine.view),
      flights: this.network.share(),
      links: this.network.changedLinks,
      calls: this.calls.shown,
      facts: NO_FACTS,
      violations: NO_VIOLATIONS,
      hash: seed,
    };
    this.frame = this.origin;
  }

  /** What the run has cost so far; the same object for ever. */
  get cost(): Readonly<Cost> {
    return this.network.cost;
  }

  /** Its frames keep as much as they may: LIMITS.keptBytes. */
  isFull(): boolean {
    return this.cost.kept >= LIMITS.keptBytes;
  }

  private get nextNumber(): FrameNumber {
    return (this.shared?.head() ?? this.frame.number) + 1;
  }

  /** What the host of that machine must know. */
  configOf(node: NodeId): NodeConfig {
    return this.machine(node).config;
  }

  /**
   * The command is the very next event. `at`: when it is given, in virtual time, if that is between the last frame and the next event;
   * by default at the time of the last frame.
   */
  act(command: Command, at: VirtualTime = 0): void {
    this.acts.push({ command, at });
  }

  peek(): Upcoming | undefined {
    const act = this.acts[0];
    if (act !== undefined) return { type: 'command', node: 'node' in act.command ? act.command.node : 0, time: this.timeOfAct(act) };
    const item = this.agenda.peek();
    if (item === undefined) return undefined;
    const { due } = item;
    if (due.type === 'write') return { type: 'command', node: item.node, time: Math.max(item.time, this.frame.time) };
    const server = due.type === 'callTimeout' ? this.nextServer(due.call) : item.node;
    const type = due.type !== 'callTimeout' ? due.type : server === 0 ? 'call-timeout' : 'retry';
    return { type, node: server === 0 ? item.node : server, time: Math.max(item.time, this.frame.time) };
  }

  /** Takes the next event; `settle` must follow. Undefined: the world is quiet for ever. */
  next(): SimEvent | undefined {
    const act = this.acts.shift();
    if (act !== undefined) return this.withHost(this.commandEvent(act.command, this.timeOfAct(act)));
    const item = this.agenda.take();
    return item && this.withHost(this.queuedEvent(item));
  }

  private withHost(event: SimEvent): SimEvent {
    const input: { host?: HostInput } | undefined = event.input;
    if (this.etcd !== undefined && input !== undefined) input.host = this.etcd.hosts.inputFor(this.machine(event.node), event.time);
    return event;
  }

  /** The world after the event. `output`: what the machine answered, if one was asked. */
  settle(event: SimEvent, output: NodeOutput | undefined): Frame {
    const { time } = event;
    const number = this.nextNumber;
    assert((event.input === undefined) === (output === undefined), 'a machine that was asked has answered, and no other');
    this.network.purge(time);
    if (event.event.type === 'deliver') this.network.remove(event.event.flight.id);
    if (event.event.type === 'command') this.applyCommand(event.event, time, number);
    if (event.event.type === 'call-timeout') this.calls.giveUp(event.event.call, time);
    const broken = output === undefined ? NO_VIOLATIONS : this.settleNode(event, output, number);
    if (event.event.type === 'command' && event.event.command.type === 'manual') this.steady?.withdrawWrite();
    this.manual.settle(event.event, output, time);
    let frame = this.makeFrame(event, output, number, broken);
    if (this.setup.raftexample) frame = { ...frame, http: latestExchange(frame, this.frame.http) };
    const manual = this.manual.state;
    this.frame = manual === undefined ? frame : { ...frame, manual };
    if (this.steady !== undefined) this.frame = { ...this.frame, steady: this.steady.settle(this.frame, output) };
    return this.frame;
  }

  private makeFrame(event: SimEvent, output: NodeOutput | undefined, number: FrameNumber, broken: readonly Violation[]): Frame {
    const { violations } = this.frame;
    const frame = {
      number,
      time: event.time,
      event: event.event,
      nodes: this.currentNodes(event.node),
      flights: this.network.share(),
      links: this.network.changedLinks,
      calls: this.calls.shown,
      facts: output === undefined ? NO_FACTS : this.noticed(output),
      violations: broken.length === 0 ? violations : [...violations, ...broken],
      hash: 0,
    };
    this.made += 1;
    frame.hash = hashFrame(this.frame.hash, event, output, frame, this.made);
    if (output?.host?.logged !== undefined) return { ...frame, logged: output.host.logged };
    return output?.handled === undefined ? frame : { ...frame, handled: output.handled };
  }

  /** What the node noticed, and what the network had to drop of its messages. */
  private noticed({ facts, messages }: NodeOutput): Frame['facts'] {
    const { dropped } = this.network;
    if (messages.length === 0 || dropped === this.droppedBefore) return facts;
    const count = dropped - this.droppedBefore;
    this.droppedBefore = dropped;
    return [...facts, { type: 'MessagesDropped', count }];
  }

  /** Machines change one at a time, except that one may have joined, and that a change of mode stops or starts every clock. */
  private currentNodes(changed: NodeId): Frame['nodes'] {
    const old = this.frame.nodes;
    const changesMode = (this.frame.manual === undefined) !== (this.manual.state === undefined);
    if (old.length !== this.machines.length || changesMode) return this.machines.map((machine) => machine.view);
    const machine = this.machines[changed - 1];
    if (machine === undefined || machine.view === old[changed - 1]) return old;
    const nodes = old.slice();
    nodes[changed - 1] = machine.view;
    return nodes;
  }

  // Events.

  /** Not before the last frame, and not beyond what is due next. */
  private timeOfAct({ at }: PlannedAct): VirtualTime {
    const soonest = this.frame.time;
    if (at <= soonest) return soonest;
    return Math.max(soonest, Math.min(at, this.agenda.peek()?.time ?? at));
  }

  private commandEvent(command: Command, time: VirtualTime): SimEvent {
    this.agenda.passUntil(time);
    const what = plan(command, {
      machines: this.machines.length,
      runsProgram: this.setup.algorithm !== undefined,
      hasSnapshots: this.setup.snapshots === true,
      isRaftexample: this.setup.raftexample === true,
      mayGrow: this.machines.length < LIMITS.machines,
      hasTerminals: this.setup.etcd,
      isUp: (node) => this.machine(node).view.health === 'up',
      isLost: (node) => this.machine(node).view.faults.lost,
      isPaused: (node) => this.machine(node).view.paused,
      isMember: (node) => this.isMember(node),
      modeObstacle: (each) =>
        each.type === 'write-every' && !hasSteadyClient(this.setup) ? 'no-steady-client' : this.manual.obstacleTo(each),
      hasFlight: (message) => isOnItsWay(this.network, message),
    });
    const node = what.type === 'nothing' ? 0 : what.node;
    const note = what.type === 'nothing' ? what.note : undefined;
    return { time, node, input: this.inputOf(what, command, time), event: { type: 'command', node, command, note } };
  }

  protected isMember(node: NodeId): boolean {
    return isMember(this.setup, node);
  }

  private inputOf(what: Plan, command: Command, time: VirtualTime): NodeInput | undefined {
    switch (what.type) {
      case 'nothing':
      case 'world':
        return undefined;
      case 'admin':
        return { type: 'admin', ticks: this.machine(what.node).takeTicks(time), op: what.op };
      case 'request':
        return this.requestInput(command, what.node, time);
      case 'crash':
        return { type: 'crash', ticks: 0, survive: what.survive };
      case 'start':
        return this.startInput(what.node);
      case 'disk':
        return { type: 'disk', ticks: 0, op: what.op };
      default:
        return assertNever(what);
    }
  }

  private requestInput(command: Command, node: NodeId, time: VirtualTime): NodeInput | undefined {
    assert(command.type === 'request', 'a request comes from a request');
    if (!this.setup.raftexample) return this.ask(node, command.op, time, command.version);
    if (command.op.type === 'get') return undefined;
    return { type: 'request', ticks: this.machine(node).takeTicks(time), request: this.calls.newRequest(node, command.op) };
  }

  protected ask(node: NodeId, op: ClientOp, time: VirtualTime, version: number | undefined): NodeInput & { type: 'request' } {
    const request = this.calls.ask(node, op, time, this.nextNumber, version);
    this.queue.push(time + this.setup.callTimeout, node, { type: 'callTimeout', call: request.call });
    return { type: 'request', ticks: this.machine(node).takeTicks(time), request };
  }

  protected startInput(node: NodeId): NodeInput & { type: 'start' } {
    const machine = this.machine(node);
    const incarnation = machine.view.incarnation + 1;
    const electionTimeout = incarnation === 1 ? (this.setup.firstTimeouts[node - 1] ?? 0) : 0;
    const { capacity } = machine.view.faults;
    const limit = capacity < LIMITS.diskBytes ? { capacity } : {};
    return { type: 'start', ticks: 0, seed: streamSeed(this.seed, STREAM.jitter, node, incarnation), electionTimeout, ...limit };
  }

  protected queuedEvent(item: QueueItem): SimEvent {
    const { node, due } = item;
    const time = Math.max(item.time, this.frame.time);
    const machine = this.machine(node);
    switch (due.type) {
      case 'boot':
        return { time, node, input: this.startInput(node), event: { type: 'boot', node } };
      case 'timer':
        machine.timerQueued = 0;
        if (due.isChosen) machine.advanceClock();
        return { time, node, input: { type: 'tick', ticks: machine.takeTicks(time) }, event: { type: 'timer', node } };
      case 'stored': {
        const { thread, id } = due;
        return { time, node, input: storedInput(machine, thread, id, time), event: { type: 'stored', node, thread, id } };
      }
      case 'deliver': {
        const flight = this.network.find(due.message);
        assert(flight !== undefined, 'a message that arrives is in flight');
        const input: NodeInput = { type: 'message', ticks: machine.takeTicks(time), message: flight.message };
        return { time, node, input, event: { type: 'deliver', node, flight } };
      }
      case 'feedback': {
        const { peer, ok, lost } = due;
        const op = lost === undefined ? ({ type: 'report-snapshot', peer, ok } as const) : ({ type: 'report-unreachable', peer } as const);
        const input: NodeInput = { type: 'admin', ticks: machine.takeTicks(time), op };
        return { time, node, input, event: { type: 'feedback', node, peer, ok, ...(lost !== undefined && { lost }) } };
      }
      case 'write': {
        assert(this.steady !== undefined, 'only the steady client queues writes');
        const command = { type: 'request', node, op: this.steady.takeWrite(time) } as const;
        const input = this.requestInput(command, node, time);
        return { time, node, input, event: { type: 'command', node, command, note: undefined, by: 'client' } };
      }
      case 'callTimeout':
        return this.callTimeoutEvent(due.call, node, time);
      default:
        return assertNever(due);
    }
  }

  private callTimeoutEvent(call: number, asked: NodeId, time: VirtualTime): SimEvent {
    const node = this.nextServer(call);
    if (node === 0) return { time, node: asked, input: undefined, event: { type: 'call-timeout', node: asked, call } };
    const request = this.calls.askAgain(call, node);
    this.queue.push(time + this.setup.callTimeout, node, { type: 'callTimeout', call });
    return {
      time,
      node,
      input: { type: 'request', ticks: this.machine(node).takeTicks(time), request },
      event: { type: 'retry', node, call },
    };
  }

  /** Whom a client would ask now instead: the next machine, in the order of ids, that takes requests. 0: it asks no more, or there is none. */
  private nextServer(call: number): NodeId {
    const asked = this.calls.askedBefore(call);
    if (asked === undefined) return 0;
    const { length } = this.machines;
    for (let step = 0; step < length; step++) {
      const { view } = this.machine(((asked + step) % length) + 1);
      if (view.health === 'up' && !view.paused) return view.id;
    }
    return 0;
  }

  // What came of it.

  private settleNode(event: SimEvent, output: NodeOutput, number: FrameNumber): readonly Violation[] {
    const { time, node, input } = event;
    const machine = this.machine(node);
    const before = machine.view;
    const starts = input?.type === 'start';
    const incarnation = before.incarnation + (starts ? 1 : 0);
    if (starts) machine.ticksGiven = machine.ticksAt(time);
    if (input?.type === 'stored' && input.outcome === 'failed') machine.suffer({ failNextFlush: false });
    if (output.node.health !== 'up') this.agenda.stop(machine, time);
    this.etcd?.hosts.settle(machine, output.host, time);
    this.schedule(machine, output, time, incarnation, event.event);
    machine.fold(output.node, time, incarnation);
    this.countKept(output, machine.view);
    const wakeIn = machine.view.saving && output.host !== undefined ? output.host.wakeIn : output.wakeIn;
    machine.wakeTick = wakeIn === 0 ? 0 : machine.ticksGiven + (this.eager ? 1 : wakeIn);
    this.agenda.queueTimer(machine);
    for (const message of output.messages) this.network.send(message, time, number);
    this.etcd?.hosts.checkCertificates(time);
    for (const answer of output.answers) this.calls.answer(answer, time);
    if (event.event.type === 'deliver') this.network.feedBack(event.event.flight, true, time);
    const findings = this.monitors?.check(before, machine.view, input as NodeInput, output);
    if (this.etcd !== undefined) this.settleHost(machine, before, event, output, this.etcd.clusters);
    return findings === undefined || findings.length === 0 ? NO_VIOLATIONS : this.violations(findings, number);
  }

  private settleHost(machine: Machine, before: NodeView, { input, time }: SimEvent, { host }: NodeOutput, clusters: Clusters): void {
    const { id } = machine;
    const wantsStart = host?.wantsStart === true;
    if (wantsStart && !machine.isStartRequested) this.queue.push(time, id, { type: 'boot', isRequested: true });
    machine.isStartRequested = wantsStart;
    const cluster = clusters.numberOf(id);
    if (cluster !== machine.view.cluster) machine.view = { ...machine.view, cluster };
    // Only a crash ends the terminal together with the process.
    const hasExited = machine.view.health === 'down' && host !== undefined && (before.health === 'up' || before.hasExited);
    if (hasExited) machine.view = { ...machine.view, hasExited };
    // An `etcd` command can put a new member on a machine whose disk was lost.
    if (machine.view.faults.lost && machine.view.health === 'up') machine.suffer({ lost: false });
    const isRaft = input?.type === 'message' && input.message.type !== 'gRPC';
    if (isRaft && clusters.areConfused(id, input.message.from)) machine.suffer({ beyondModel: true });
  }

  /** Lists that this frame has and the one before it had not. Messages and links are counted by the network. */
  private countKept({ node }: NodeOutput, view: NodeView): void {
    const lists = this.machines.length + (node.progress?.length ?? 0) + (node.votes?.length ?? 0);
    const pairs = node.pairs === undefined ? 0 : view.pairs.size;
    this.network.cost.kept += lists * BYTES.reference + pairs * BYTES.pair;
  }

  private violations(findings: readonly Finding[], frame: FrameNumber): readonly Violation[] {
    const { leaseReads, checkQuorum } = this.setup;
    const beyond = this.machines.some((machine) => machine.view.faults.beyondModel);
    // A lease holds until the leader's own quorum check, up to two timeouts; the others wait for one. Etcd's leases promise no more (thesis 6.4.1).
    const isLease = leaseReads && checkQuorum;
    return findings.map((finding) => ({ ...finding, frame, expected: beyond || (isLease && finding.property === 'fresh-reads') }));
  }

  /** Dates the storage work that began. */
  private schedule(machine: Machine, output: NodeOutput, time: VirtualTime, incarnation: number, event: FrameEvent): void {
    if (event.type === 'stored' && event.thread === 'append') machine.endFlush();
    for (const work of output.work) {
      const { thread, id } = work;
      const due = thread === 'append' ? machine.beginFlush(time, work) : time + this.setup.applyLatency;
      this.queue.push(due, machine.id, { type: 'stored', thread, id, incarnation });
    }
  }

  private applyCommand(event: FrameEvent & { type: 'command' }, time: VirtualTime, number: FrameNumber): void {
    const { command, note } = event;
    if (note !== undefined || this.manual.apply(command, time)) return;
    switch (command.type) {
      case 'write-every':
        this.steady ??= new SteadyClient(this.setup, this.queue, this.calls);
        return this.steady.setInterval(command.micros, time, number);
      case 'pause':
        return this.machine(command.node).pause(time);
      case 'resume':
        return this.agenda.resume(this.machine(command.node), time);
      case 'add-machine':
        this.addMachine(this.machines.length + 1, time);
        return this.network.changeLinks(command, this.machines.length, time);
      default:
        break;
    }
    if (hasScope(command, 'cluster')) {
      // The simulation of several regions applies these.
      command.type satisfies 'heartbeats' | 'placement';
    } else if (hasScope(command, 'node')) {
      const machine = this.machine(command.node);
      applyToMachine(command, machine, time);
      if (command.type === 'tick-period') this.agenda.queueTimer(machine);
    } else if (hasScope(command, 'links')) this.network.changeLinks(command, this.machines.length, time);
    else if (hasScope(command, 'message')) applyToMessage(command, this.network, time, number);
  }

  private addMachine(id: NodeId, time: VirtualTime): void {
    this.machines.push(new Machine(this.setup, this.seed, nodeConfig(this.setup, id), this.shared?.disk(id)));
    if (this.setup.given?.[id - 1]?.down || this.setup.manualStart) return;
    if (isMember(this.setup, id) && this.shared?.isUnborn !== true) this.queue.push(time, id, { type: 'boot' });
  }

  protected machine(id: NodeId): Machine {
    const machine = this.machines[id - 1];
    assert(machine !== undefined, 'a machine exists before it is used');
    return machine;
  }
}

/** How a flush ends is the disk's affair; the machine is told only what the disk says. */
function storedInput(machine: Machine, thread: StorageThread, id: number, time: VirtualTime): NodeInput {
  const ticks = machine.takeTicks(time, thread === 'append');
  const { failNextFlush, lying } = machine.view.faults;
  if (thread === 'apply' || !(failNextFlush || lying)) return { type: 'stored', ticks, thread, id };
  return { type: 'stored', ticks, thread, id, outcome: failNextFlush ? 'failed' : 'lied' };
}

/** A terminal gets the responses to its calls even while no etcd process runs on its machine. */
function isForShell({ hasShell }: Machine, message: PeerMessage): boolean {
  return message.isForShell === true || (hasShell && message.type === 'gRPC');
}

function isOnItsWay(network: Network, message: MessageId): boolean {
  const status = network.find(message)?.status;
  return status !== undefined && status !== 'lost';
}
