/** The state of a simulated cluster, which the steps of the event loop read and change. */
import type { ClientOp, NodeInput } from '#node';
import { assert, type NodeId } from '#raft';
import type { Command, FrameNumber, VirtualTime } from '../command.ts';
import type { Frame } from '../frame.ts';
import type { Network } from '../network/network.ts';
import { type ClusterSetup, foundingIds, isMember, LIMITS, nodeConfig } from '../setup.ts';
import { STREAM, streamSeed } from '../streams.ts';
import type { SharedResources, SimulationOptions } from '../world-types.ts';
import { Agenda } from './agenda.ts';
import { Calls } from './calls.ts';
import type { EventQueue } from './event-queue.ts';
import { Machine } from './machine.ts';
import { originFrame } from './make-frame.ts';

export interface WaitingCommand {
  readonly command: Command;
  /** The time at which the command was given. */
  readonly at: VirtualTime;
}

interface Parts {
  readonly queue: EventQueue;
  readonly network: Network;
  /** Selects the messages that a machine accepts although its node is down. A plain machine accepts none. */
  readonly begins: SharedResources['begins'];
  /** Set only if the cluster shares its machines with other Raft groups. */
  readonly shared: SharedResources | undefined;
}

/**
 * Owns the event queue, the machines, the clients' calls, the waiting commands and the latest frame. A `Machine` is the simulation's side
 * of a node: its clock, its disk's timing and its last reported state. The node itself runs elsewhere, possibly in a worker.
 *
 * Invariants:
 * - The machine with id n is `machines[n - 1]`. Machines are added, but never removed.
 * - The virtual clock is `frame.time`, and it never runs backwards.
 */
export class ClusterState {
  readonly setup: ClusterSetup;
  readonly seed: number;
  readonly hasEagerTicks: boolean;
  readonly queue: EventQueue;
  /** Takes events from the queue, and skips those that are outdated or whose node is down or paused. */
  readonly agenda: Agenda;
  readonly network: Network;
  readonly calls: Calls;
  readonly machines: Machine[] = [];
  readonly waitingCommands: WaitingCommand[] = [];
  readonly shared: SharedResources | undefined;
  frame: Frame;
  /** The number of frames that this cluster has made. It is lower than the frame's number if other Raft groups make frames too. */
  framesMade = 0;

  constructor(setup: ClusterSetup, seed: number, options: SimulationOptions, { queue, network, begins, shared }: Parts) {
    this.setup = setup;
    this.seed = seed;
    this.hasEagerTicks = options.eagerTicks ?? false;
    this.queue = queue;
    this.network = network;
    this.shared = shared;
    this.calls = new Calls(setup.clientRetries);
    this.agenda = new Agenda(queue, network, this.calls, this.machines, begins);
    for (const id of foundingIds(setup)) this.addMachine(id, 0);
    this.frame = originFrame(this);
  }

  get nextFrameNumber(): FrameNumber {
    return (this.shared?.head() ?? this.frame.number) + 1;
  }

  machine(id: NodeId): Machine {
    const machine = this.machines[id - 1];
    assert(machine !== undefined, 'a machine exists before it is used');
    return machine;
  }

  /** Adds a machine, and queues its first start unless its node is to stay down for now. */
  addMachine(id: NodeId, time: VirtualTime): void {
    const { setup, shared } = this;
    this.machines.push(new Machine(setup, this.seed, nodeConfig(setup, id), shared?.disk(id)));
    const staysDown = setup.given?.[id - 1]?.down || setup.manualStart || shared?.isUnborn;
    if (isMember(setup, id) && !staysDown) this.queue.push(time, id, { type: 'boot' });
  }

  /** Begins a client's call and queues its timeout. Returns the input that passes the request to the node. */
  ask(node: NodeId, op: ClientOp, time: VirtualTime, version: number | undefined): NodeInput & { type: 'request' } {
    const request = this.calls.ask(node, op, time, this.nextFrameNumber, version);
    this.queue.push(time + this.setup.callTimeout, node, { type: 'callTimeout', call: request.call });
    return { type: 'request', ticks: this.machine(node).takeTicks(time), request };
  }

  /** Returns the input that starts a node. Each start, or incarnation, gets its own seed for election timeouts. */
  startInput(node: NodeId): NodeInput & { type: 'start' } {
    const { view } = this.machine(node);
    const incarnation = view.incarnation + 1;
    // A scenario can choose the very first timeout. With 0, the node draws it at random.
    const electionTimeout = incarnation === 1 ? (this.setup.firstTimeouts[node - 1] ?? 0) : 0;
    const { capacity } = view.faults;
    const diskLimit = capacity < LIMITS.diskBytes ? { capacity } : {};
    return { type: 'start', ticks: 0, seed: streamSeed(this.seed, STREAM.jitter, node, incarnation), electionTimeout, ...diskLimit };
  }
}
