/**
 * What is due, and what will come of it: an event, nothing (it is stale), or a wait at a machine that takes nothing now. Looking ahead changes
 * nothing that could ever be seen.
 */
import type { Message } from '#raft';
import type { MessageId, VirtualTime } from '../command.ts';
import type { Flight } from '../frame.ts';
import type { Network } from '../network/network.ts';
import type { Calls } from './calls.ts';
import type { EventQueue, QueueItem } from './event-queue.ts';
import type { Machine } from './machine.ts';

/**
 * `stale`: it will never be an event, whatever happens. `passes`: it comes to a machine that is down or paused, so nobody is asked;
 * a command before its time may still change that.
 */
type Fate = 'event' | 'stale' | 'passes';

export type CreatesReplica = (machine: Machine, message: Message) => boolean;

export class Agenda {
  private readonly queue: EventQueue;
  private readonly network: Network;
  private readonly calls: Calls;
  private readonly machines: readonly Machine[];
  /** A message that a machine takes though it has no process: one comes to be with it. */
  private readonly createsReplica: CreatesReplica | undefined;

  constructor(queue: EventQueue, network: Network, calls: Calls, machines: readonly Machine[], begins?: CreatesReplica) {
    this.queue = queue;
    this.network = network;
    this.calls = calls;
    this.machines = machines;
    this.createsReplica = begins;
  }

  /** The next item that is an event, if no command comes in between. */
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

  /** Takes the next event; what is due before it passes. */
  take(): QueueItem | undefined {
    // With nothing real ahead all stays as it is: a command may still come in between.
    const next = this.peek();
    if (next === undefined) return undefined;
    for (;;) {
      const item = this.queue.pop() as QueueItem;
      // Its fate is known: what passes before it cannot change it.
      const fate = item === next ? 'event' : this.fateOf(item);
      if (fate === 'event') return item;
      if (fate === 'passes') this.pass(item);
    }
  }

  /** What comes to a machine that is down or paused before a command has come there before it. */
  passUntil(time: VirtualTime): void {
    for (let item = this.queue.peek(); item !== undefined && item.time < time; item = this.queue.peek()) {
      const fate = this.fateOf(item);
      if (fate === 'event') return;
      this.queue.pop();
      if (fate === 'passes') this.pass(item);
    }
  }

  /** Queues the machine's timer if it is due before the one in the queue. */
  queueTimer(machine: Machine): void {
    if (machine.wakeTick === 0 || machine.isTimerBlocked) return;
    const time = machine.timeOfTick(machine.wakeTick);
    if (machine.timerQueued !== 0 && machine.timerQueued <= time) return;
    machine.timerQueued = time;
    this.queue.push(time, machine.id, { type: 'timer' });
  }

  /** What waited while the machine was paused is due now. */
  resume(machine: Machine, time: VirtualTime): void {
    machine.resume(time);
    for (const item of machine.backlog) this.requeue(item, time);
    machine.backlog = [];
    this.queueTimer(machine);
  }

  /** The machine has no process any more: what waited for it is lost. */
  stop(machine: Machine, time: VirtualTime): void {
    for (const { due } of machine.backlog) if (due.type === 'deliver') this.loseMessage(due.message, time);
    this.network.forget(machine.id, time);
    machine.stop(time);
    if (machine.view.paused) machine.view = { ...machine.view, paused: false };
    this.calls.giveUpAt(machine.id, time);
  }

  private requeue(item: QueueItem, time: VirtualTime): void {
    // A disk does its work in order: what waited comes before what is done just now.
    if (item.due.type !== 'deliver') return this.queue.pushOverdue(time, item.node, item.due);
    const flight = this.network.find(item.due.message);
    if (flight?.status === 'waiting') this.network.schedule(flight, time, time);
  }

  private fateOf(item: QueueItem): Fate {
    const { due } = item;
    if (due.type === 'callTimeout') return this.calls.isPending(due.call) ? 'event' : 'stale';
    const machine = this.machines[item.node - 1];
    // A member that was added before its machine was: what is sent to it is lost.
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

  /** It is queued at a paused machine; without a process there, or without a machine, it is lost. */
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

  /** A timer that was put off since it was queued is queued again for its new time. */
  private isStaleTimer(machine: Machine, item: QueueItem): boolean {
    if (item.time !== machine.timerQueued) return true;
    const { view, wakeTick } = machine;
    const isRunning = view.health === 'up' || machine.hasShell;
    if (isRunning && !machine.isTimerBlocked && wakeTick > 0 && machine.timeOfTick(wakeTick) <= item.time) return false;
    machine.timerQueued = 0;
    this.queueTimer(machine);
    return true;
  }

  /** A message that reaches a machine without a process is gone. */
  private loseMessage(message: MessageId, time: VirtualTime): void {
    const flight = this.network.find(message);
    if (flight !== undefined) this.network.lose(flight, 'down', time);
  }
}
