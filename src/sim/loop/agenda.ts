/**
 * Finds the next event in the queue. An item becomes an event, is dropped as stale, or passes without an event: it is lost if its node is
 * down, and waits if its node is paused. Peeking ahead has no visible effect on the run.
 */
import type { Message } from '#raft';
import type { MessageId, VirtualTime } from '../command.ts';
import type { Flight } from '../frame.ts';
import type { Network } from '../network/network.ts';
import type { Calls } from './calls.ts';
import type { EventQueue, QueueItem } from './event-queue.ts';
import type { Machine } from './machine.ts';

/**
 * The outcome of a queued item. A `stale` item can never become an event. An item `passes` without an event if its node cannot take it, as
 * when it is down or paused, but an earlier command may still change that.
 */
type Fate = 'event' | 'stale' | 'passes';

/**
 * Returns whether a node takes this message although it has no process, as when the message creates a replica or is for etcd's terminal.
 */
export type CreatesReplica = (machine: Machine, message: Message) => boolean;

export class Agenda {
  private readonly queue: EventQueue;
  private readonly network: Network;
  private readonly calls: Calls;
  private readonly machines: readonly Machine[];
  private readonly createsReplica: CreatesReplica | undefined;

  constructor(queue: EventQueue, network: Network, calls: Calls, machines: readonly Machine[], createsReplica?: CreatesReplica) {
    this.queue = queue;
    this.network = network;
    this.calls = calls;
    this.machines = machines;
    this.createsReplica = createsReplica;
  }

  /** Returns the item that will be the next event, unless a command comes first. */
  peek(): QueueItem | undefined {
    const passing: QueueItem[] = [];
    let item = this.queue.peek();
    while (item !== undefined) {
      const fate = this.fateOf(item);
      if (fate === 'event') break;
      this.queue.pop();
      if (fate === 'passes') passing.push(item);
      item = this.queue.peek();
    }
    for (const passed of passing) this.queue.restore(passed);
    return item;
  }

  /** Removes and returns the next event's item, and lets the earlier items pass. */
  take(): QueueItem | undefined {
    // If no event lies ahead, let no item pass, because a command may still come before it.
    const next = this.peek();
    if (next === undefined) return undefined;
    for (;;) {
      const item = this.queue.pop() as QueueItem;
      // The items that pass first cannot change the outcome of `next`.
      const fate = item === next ? 'event' : this.fateOf(item);
      if (fate === 'event') return item;
      if (fate === 'passes') this.pass(item);
    }
  }

  /** Lets the items before `time` pass, so that a command at `time` comes after them. It stops at the first event. */
  passUntil(time: VirtualTime): void {
    for (let item = this.queue.peek(); item !== undefined && item.time < time; item = this.queue.peek()) {
      const fate = this.fateOf(item);
      if (fate === 'event') return;
      this.queue.pop();
      if (fate === 'passes') this.pass(item);
    }
  }

  /** Queues the node's timer, unless one is already queued for the same time or earlier. */
  queueTimer(machine: Machine): void {
    if (machine.wakeTick === 0 || machine.isTimerBlocked) return;
    const time = machine.timeOfTick(machine.wakeTick);
    if (machine.timerQueued !== 0 && machine.timerQueued <= time) return;
    machine.timerQueued = time;
    this.queue.push(time, machine.id, { type: 'timer' });
  }

  /** Resumes a paused node, and queues the items that waited for it. */
  resume(machine: Machine, time: VirtualTime): void {
    machine.resume(time);
    for (const item of machine.backlog) this.requeue(item, time);
    machine.backlog = [];
    this.queueTimer(machine);
  }

  /** Cleans up after a node's process has ended. The items that waited for it are lost. */
  stop(machine: Machine, time: VirtualTime): void {
    for (const { due } of machine.backlog) if (due.type === 'deliver') this.loseMessage(due.message, time);
    this.network.forget(machine.id, time);
    machine.stop(time);
    if (machine.view.paused) machine.view = { ...machine.view, paused: false };
    this.calls.giveUpAt(machine.id, time);
  }

  private requeue(item: QueueItem, time: VirtualTime): void {
    // A disk completes its work in order, so an overdue item precedes one that is due now.
    if (item.due.type !== 'deliver') return this.queue.pushOverdue(time, item.node, item.due);
    const flight = this.network.find(item.due.message);
    if (flight?.status === 'waiting') this.network.schedule(flight, time, time);
  }

  private fateOf(item: QueueItem): Fate {
    const { due } = item;
    if (due.type === 'callTimeout') return this.calls.isPending(due.call) ? 'event' : 'stale';
    const machine = this.machines[item.node - 1];
    // A node can be added to the configuration before it exists. Messages to it are lost.
    if (machine === undefined) return 'passes';
    const { view } = machine;
    if (due.type === 'timer') return !due.isChosen && this.isStaleTimer(machine, item) ? 'stale' : 'event';
    if (due.type === 'deliver' && this.isStaleDelivery(item, due.message)) return 'stale';
    if (due.type === 'stored' && due.incarnation !== view.incarnation) return 'stale';
    if (due.type === 'boot') return due.isRequested && !machine.isStartRequested ? 'stale' : 'event';
    if (due.type === 'feedback' && view.faults.feedbackMuted) return 'passes';
    if (view.health === 'up') return view.paused ? 'passes' : 'event';
    return due.type === 'deliver' && this.createsReplica?.(machine, (this.network.find(due.message) as Flight).message)
      ? 'event'
      : 'passes';
  }

  /** Adds an item to a paused node's backlog. The item is lost if the node is down or does not exist. */
  private pass(item: QueueItem): void {
    const { due } = item;
    const machine = this.machines[item.node - 1];
    if (machine?.view.health !== 'up') {
      if (due.type === 'deliver') this.loseMessage(due.message, item.time);
      return;
    }
    if (due.type === 'feedback' && machine.view.faults.feedbackMuted) return;
    machine.backlog.push(item);
    const flight = due.type === 'deliver' ? this.network.find(due.message) : undefined;
    if (flight !== undefined) this.network.wait(flight);
  }

  private isStaleDelivery(item: QueueItem, message: MessageId): boolean {
    const flight = this.network.find(message);
    return flight === undefined || flight.status !== 'flying' || flight.due !== item.time;
  }

  /** Returns whether a timer item is outdated. If the timer was postponed, this also queues it for its new time. */
  private isStaleTimer(machine: Machine, item: QueueItem): boolean {
    if (item.time !== machine.timerQueued) return true;
    const { view, wakeTick } = machine;
    const isRunning = view.health === 'up' || machine.hasShell;
    if (isRunning && !machine.isTimerBlocked && wakeTick > 0 && machine.timeOfTick(wakeTick) <= item.time) return false;
    machine.timerQueued = 0;
    this.queueTimer(machine);
    return true;
  }

  /** Marks a message as lost because its receiver is down. */
  private loseMessage(message: MessageId, time: VirtualTime): void {
    const flight = this.network.find(message);
    if (flight !== undefined) this.network.lose(flight, 'down', time);
  }
}
