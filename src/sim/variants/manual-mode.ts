/** Manual mode: the user chooses each delivery and each timeout. */
import type { AnyFact, NodeOutput } from '#node';
import type { NodeId, Term } from '#raft';
import type { Command, MessageId, VirtualTime } from '../command.ts';
import { hasScope } from '../command-table.ts';
import type { CommandNote, Flight, Frame, FrameEvent } from '../frame.ts';
import type { Agenda } from '../loop/agenda.ts';
import type { EventQueue, QueueItem } from '../loop/event-queue.ts';
import type { Machine } from '../loop/machine.ts';
import type { Network } from '../network/network.ts';
import { nodeOf } from '../role.ts';
import { type ClusterSetup, LIMITS } from '../setup.ts';

export function hasManualMode({ etcd, regions }: ClusterSetup): boolean {
  return !etcd && regions.length === 0;
}

/** Returns the waiting messages that can be delivered, oldest first. Those to a paused node cannot. */
export function deliverableFlights({ flights, nodes }: Pick<Frame, 'flights' | 'nodes'>): readonly Flight[] {
  return flights.filter(({ status, message }) => status === 'held' && nodeOf(nodes, message.to)?.paused === false);
}

/** The facts by which a node reports that its election timer has fired without a new term. */
const TIMEOUT_FACTS: ReadonlySet<AnyFact['type']> = new Set(['BecamePreCandidate', 'Unpromotable', 'CampaignBlocked'] as const);

/** A waiting message is drawn halfway along its link, where it has room to be chosen. */
const WAITING_PLACE = 0.5;

/** A command that takes several events. `left` counts down to its bound. */
type Task = { left: number } & (
  | { readonly type: 'deliver-all' }
  | { readonly type: 'election'; readonly machine: Machine; readonly term: Term }
  | { readonly type: 'heartbeat'; readonly machine: Machine; readonly followersLeft: Set<NodeId> }
);

/**
 * While the mode is on, these hold after every event:
 * - Every node's clock is stopped, and the clients' timers are out of the queue.
 * - A message is flying only if a command has chosen it, and none waits for a node that is down.
 * - At most one task runs. It queues its next event only when nothing else is due, so disk writes finish first. Any command ends it.
 */
export class ManualMode {
  readonly #setup: ClusterSetup;
  readonly #queue: EventQueue;
  readonly #agenda: Agenda;
  readonly #network: Network;
  readonly #machines: readonly Machine[];
  #state: Frame['manual'];
  #task: Task | undefined;
  readonly #chosen = new Set<MessageId>();
  /** The messages that a `hold` command has stopped. They stay held when the mode ends. */
  readonly #heldByUser = new Set<MessageId>();
  readonly #clientTimers: { readonly item: QueueItem; readonly left: VirtualTime }[] = [];

  constructor(setup: ClusterSetup, queue: EventQueue, agenda: Agenda, network: Network, machines: readonly Machine[]) {
    this.#setup = setup;
    this.#queue = queue;
    this.#agenda = agenda;
    this.#network = network;
    this.#machines = machines;
  }

  /** Undefined while the mode is off. */
  get state(): Frame['manual'] {
    return this.#state;
  }

  obstacleTo(command: Command): CommandNote | undefined {
    const isOn = this.#state !== undefined;
    if (isOn && (command.type === 'deliver' || command.type === 'release')) {
      const flight = this.#network.find(command.message);
      return flight && this.#receiverOf(flight)?.view.paused ? 'node-is-paused' : undefined;
    }
    if (!hasScope(command, 'manual')) return undefined;
    if (!hasManualMode(this.#setup)) return 'no-manual-mode';
    return isOn || command.type === 'manual' ? undefined : 'not-manual';
  }

  /** Takes every command that has an effect. Returns true if nothing of it is left for the network to do. */
  apply(command: Command, now: VirtualTime): boolean {
    if (command.type === 'hold') this.#heldByUser.add(command.message);
    else if ('message' in command && command.type !== 'duplicate') this.#heldByUser.delete(command.message);
    if (command.type === 'manual' && command.on) this.#state = 'waits';
    if (this.#state === undefined) return false;
    this.#task = undefined;
    this.#queue.extract(({ due }) => due.type === 'timer');
    // Commands take no time, so lost messages would otherwise stay in sight.
    this.#network.purge(Number.POSITIVE_INFINITY);
    switch (command.type) {
      case 'manual':
        if (!command.on) this.#end(now);
        return true;
      case 'deliver':
      case 'release':
        this.#deliver(this.#network.find(command.message) as Flight, now);
        return true;
      case 'delay':
        this.#chosen.add(command.message);
        return false;
      case 'deliver-all':
        this.#task = { type: 'deliver-all', left: LIMITS.deliveries };
        return true;
      case 'drop-all':
        for (const flight of this.#network.list()) this.#network.lose(flight, 'dropped', now);
        return true;
      case 'timeout':
        this.#task = timeoutTask(this.#machines[command.node - 1] as Machine);
        return true;
      default:
        return false;
    }
  }

  /** Restores the invariants after an event, and continues the task. */
  settle(event: FrameEvent, output: NodeOutput | undefined, now: VirtualTime): void {
    if (this.#state === undefined) return;
    for (const machine of this.#machines) machine.stopClock(now);
    for (const item of this.#queue.extract(({ due }) => due.type === 'callTimeout'))
      this.#clientTimers.push({ item, left: item.time - now });
    this.#holdMessages(now);
    if (this.#task !== undefined && output !== undefined && finishes(this.#task, event, output)) this.#task = undefined;
    this.#state = this.#agenda.peek() === undefined ? this.#continueTask(now) : 'busy';
    if (this.#state !== 'busy') this.#task = undefined;
  }

  #holdMessages(now: VirtualTime): void {
    for (const flight of this.#network.list()) {
      if (flight.status === 'lost') continue;
      const receiver = this.#receiverOf(flight)?.view;
      if (receiver?.health !== 'up') this.#network.lose(flight, 'down', now);
      else if (receiver.paused || flight.status !== 'flying') this.#chosen.delete(flight.id);
      if (receiver?.health === 'up' && flight.status === 'flying' && !this.#chosen.has(flight.id))
        this.#network.hold(flight, now, WAITING_PLACE);
    }
    this.#queue.extract(({ due }) => due.type === 'deliver' && !this.#chosen.has(due.message));
  }

  #continueTask(now: VirtualTime): Frame['manual'] {
    const task = this.#task;
    if (task === undefined) return 'waits';
    if (task.type === 'deliver-all') {
      const [oldest] = deliverableFlights({ flights: this.#network.list(), nodes: this.#machines.map(({ view }) => view) });
      if (oldest === undefined) return 'waits';
      if (task.left === 0) return 'at-limit';
      this.#deliver(oldest, now);
    } else {
      if (task.machine.wakeTick === 0) return 'waits';
      if (task.left === 0) return 'at-limit';
      this.#queue.push(now + this.#setup.tick, task.machine.id, { type: 'timer', isChosen: true });
    }
    task.left -= 1;
    return 'busy';
  }

  #deliver(flight: Flight, now: VirtualTime): void {
    const { from, to } = flight.message;
    this.#chosen.add(flight.id);
    this.#network.schedule(flight, now + this.#network.on(from, to).latency, now);
  }

  #end(now: VirtualTime): void {
    this.#state = undefined;
    this.#chosen.clear();
    for (const machine of this.#machines) {
      machine.startClock(now);
      this.#agenda.queueTimer(machine);
    }
    for (const { item, left } of this.#clientTimers.splice(0)) this.#queue.push(now + left, item.node, item.due);
    for (const flight of this.#network.list()) {
      if (flight.status === 'held' && !this.#heldByUser.has(flight.id)) this.#network.resend(flight, now);
    }
  }

  #receiverOf({ message }: Flight): Machine | undefined {
    return this.#machines[message.to - 1];
  }
}

function timeoutTask(machine: Machine): Task {
  const { id, state, term, conf } = machine.view;
  if (state !== 'StateLeader') return { type: 'election', machine, term, left: LIMITS.timerEvents };
  const followers = [...conf.voters, ...conf.votersOutgoing, ...conf.learners].filter((member) => member !== id);
  return { type: 'heartbeat', machine, followersLeft: new Set(followers), left: LIMITS.timerEvents };
}

/** Counts a node's output towards a timeout, and returns true if that has reached its goal. */
function finishes(task: Task, event: FrameEvent, { node, facts, messages }: NodeOutput): boolean {
  if (task.type === 'deliver-all' || event.type === 'origin' || event.node !== task.machine.id) return false;
  if (task.type === 'election') return node.term !== task.term || facts.some(({ type }) => TIMEOUT_FACTS.has(type));
  for (const { to } of messages) task.followersLeft.delete(to);
  return node.state !== 'StateLeader' || task.followersLeft.size === 0;
}
