/**
 * The discrete-event simulation of one Raft cluster. Its caller repeats three steps:
 *
 *   const event = simulation.next();                  // Take the next event. Virtual time jumps to it.
 *   const output = node.handle(event.input);          // If the event has an input, run its node, here or in a worker.
 *   const frame = simulation.settle(event, output);   // Apply the results, and record the new state.
 *
 * `LocalRun.step` is the simplest such caller. The steps are in `loop/`. To follow a plain cluster, skip the lines about modes, etcd and
 * raftexample, whose code is in `variants/`.
 */

import type { NodeConfig, NodeInput, NodeOutput } from '#node';
import { assert, type NodeId } from '#raft';
import type { Command, VirtualTime } from './command.ts';
import { circumstancesOf, plan } from './commands.ts';
import type { Cost } from './cost.ts';
import type { Frame } from './frame.ts';
import { withWholeLog } from './given-start.ts';
import { acknowledge, applyCommand, applyEvent, applyOutput } from './loop/apply-event.ts';
import { ClusterState, type WaitingCommand } from './loop/cluster-state.ts';
import { EventQueue, type QueueItem } from './loop/event-queue.ts';
import { makeFrame } from './loop/make-frame.ts';
import { commandEvent, queuedEvent, timeOfCommand, upcomingEvent } from './loop/next-event.ts';
import type { Finding } from './monitors/monitor.ts';
import { Monitors } from './monitors/monitors.ts';
import { changeFrame } from './network/flight-list.ts';
import { Network } from './network/network.ts';
import type { ClusterSetup } from './setup.ts';
import { SimulationBase } from './simulation-base.ts';
import { EtcdVariant, isForShell } from './variants/etcd.ts';
import { EtcdNetwork } from './variants/etcd-network.ts';
import { Modes } from './variants/modes.ts';
import { latestExchange } from './variants/raftexample.ts';
import { RegionNetwork } from './variants/region-network.ts';
import type { SharedResources, SimEvent, SimulationOptions, Upcoming, World } from './world-types.ts';

/**
 * Owns the cluster's state and its safety monitors, and calls the loop's steps in order.
 *
 * Invariants:
 * - The caller settles each event before it takes the next one, and each event makes exactly one frame.
 * - The same setup, seed and commands always give the same frames.
 */
export class Simulation extends SimulationBase implements World {
  /** Frame 0. */
  readonly origin: Frame;
  readonly #cluster: ClusterState;
  readonly #monitors: Monitors | undefined;
  readonly #modes: Modes;
  readonly #etcd: EtcdVariant | undefined;

  /** `shared` is only for a region, which is one of several Raft groups on the same machines. */
  constructor(setup: ClusterSetup, seed: number, options: SimulationOptions = {}, shared?: SharedResources) {
    const queue = new EventQueue();
    const network = createNetwork(setup, seed, queue, shared);
    const cluster = new ClusterState(setup, seed, options, { queue, network, shared, begins: setup.etcd ? isForShell : shared?.begins });
    super(cluster);
    this.origin = cluster.frame;
    this.#cluster = cluster;
    this.#modes = new Modes(cluster);
    if (setup.etcd) this.#etcd = new EtcdVariant(cluster);
    else if (options.watched !== false) this.#monitors = createMonitors(cluster);
  }

  /** Takes the next event. Waiting commands come before the queue. Returns undefined if nothing will happen without a new command. */
  next(): SimEvent | undefined {
    const waiting = this.#cluster.waitingCommands.shift();
    const event = waiting === undefined ? this.#nextFromQueue() : this.#commandEvent(waiting);
    if (event !== undefined) this.#etcd?.addHostInput(event);
    return event;
  }

  /** Applies the event and the node's output, and returns the new frame. */
  settle(event: SimEvent, output: NodeOutput | undefined): Frame {
    assert((event.input === undefined) === (output === undefined), 'a machine that was asked has answered, and no other');
    const cluster = this.#cluster;
    applyEvent(cluster, event);
    this.#settleCommand(event);
    const findings = output && this.#settleNode(event, output);
    this.#modes.beforeFrame(event, output);
    let frame = makeFrame(cluster, event, output, findings, this.#modes.hasSwitched);
    if (cluster.setup.raftexample) frame = changeFrame(frame, { http: latestExchange(frame, cluster.frame.http) });
    cluster.frame = this.#modes.afterFrame(frame, output);
    return cluster.frame;
  }

  /** Makes the command the next event. It happens at the time `at`, but not before the latest frame or after the next queued event. */
  act(command: Command, at: VirtualTime = 0): void {
    this.#cluster.waitingCommands.push({ command, at });
  }

  /** Describes the next event without taking it. */
  peek(): Upcoming | undefined {
    return upcomingEvent(this.#cluster);
  }

  /** Returns the configuration with which the caller must create this node. */
  configOf(node: NodeId): NodeConfig {
    return this.#cluster.machine(node).config;
  }

  /** The estimated work and memory of the run so far. The object is updated in place. */
  get cost(): Readonly<Cost> {
    return this.#cluster.network.cost;
  }

  #nextFromQueue(): SimEvent | undefined {
    const item = this.#cluster.agenda.take();
    return item && this.queuedEvent(item);
  }

  protected queuedEvent(item: QueueItem): SimEvent {
    return item.due.type === 'write' ? this.#modes.writeEvent(item) : queuedEvent(this.#cluster, item);
  }

  #commandEvent(waiting: WaitingCommand): SimEvent {
    const cluster = this.#cluster;
    const time = timeOfCommand(cluster, waiting);
    // A message that reaches a crashed or paused node makes no event. Deal with those that arrive before this command.
    cluster.agenda.passUntil(time);
    const circumstances = circumstancesOf(cluster, {
      isMember: (node) => this.isMember(node),
      modeObstacle: (command) => this.#modes.obstacleTo(command),
    });
    return commandEvent(cluster, waiting.command, plan(waiting.command, circumstances), time);
  }

  #settleCommand({ event, time }: SimEvent): void {
    // A command with a note has been refused.
    if (event.type !== 'command' || event.note !== undefined) return;
    if (!this.#modes.handle(event.command, time)) applyCommand(this.#cluster, event.command, time);
  }

  /** Applies a node's output, and returns the violations that the monitors find. */
  #settleNode(event: SimEvent, output: NodeOutput): readonly Finding[] | undefined {
    if (this.#etcd !== undefined) return this.#etcd.settleNode(event, output);
    const machine = this.#cluster.machine(event.node);
    const before = machine.view;
    applyOutput(this.#cluster, event, output);
    acknowledge(this.#cluster, event, output);
    return this.#monitors?.check(before, machine.view, event.input as NodeInput, output);
  }
}

function createNetwork(setup: ClusterSetup, seed: number, queue: EventQueue, shared: SharedResources | undefined): Network {
  if (shared?.pipes !== undefined) return new RegionNetwork(setup, seed, queue, shared.pipes);
  return setup.etcd ? new EtcdNetwork(setup, seed, queue) : new Network(setup, seed, queue);
}

function createMonitors({ setup, machines }: ClusterState): Monitors {
  const monitors = new Monitors(setup, (node) => machines[node - 1]?.view);
  // A scenario can start the nodes with entries already in their logs.
  if (setup.given !== undefined) monitors.startFrom(machines.map(withWholeLog));
  return monitors;
}
