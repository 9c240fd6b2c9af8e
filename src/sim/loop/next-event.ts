/**
 * The first step of the event loop: turns a command, or an item from the event queue, into an event with the input for a node.
 *
 * The ticks of a node's clock are not events. Instead, each input says how many ticks have passed since the node's previous input.
 */
import type { AdminOp, NodeInput, StorageThread } from '#node';
import { assert, assertNever, NONE, type NodeId } from '#raft';
import type { Command, VirtualTime } from '../command.ts';
import type { Plan } from '../commands.ts';
import type { SimEvent, Upcoming } from '../world-types.ts';
import type { ClusterState, WaitingCommand } from './cluster-state.ts';
import type { QueueItem } from './event-queue.ts';
import type { Machine } from './machine.ts';

/** Describes the next event without taking it. */
export function upcomingEvent(cluster: ClusterState): Upcoming | undefined {
  const waiting = cluster.waitingCommands[0];
  if (waiting !== undefined) {
    const { command } = waiting;
    return { type: 'command', node: 'node' in command ? command.node : NONE, time: timeOfCommand(cluster, waiting) };
  }
  const item = cluster.agenda.peek();
  if (item === undefined) return undefined;
  const { due, node } = item;
  const time = timeOfItem(cluster, item);
  if (due.type === 'write') return { type: 'command', node, time };
  if (due.type !== 'callTimeout') return { type: due.type, node, time };
  const target = retryTarget(cluster, due.call);
  return target === NONE ? { type: 'call-timeout', node, time } : { type: 'retry', node: target, time };
}

/** Returns the time at which the command was given, limited to the interval between the latest frame and the next queued event. */
export function timeOfCommand({ frame, agenda }: ClusterState, { at }: WaitingCommand): VirtualTime {
  if (at <= frame.time) return frame.time;
  return Math.max(frame.time, Math.min(at, agenda.peek()?.time ?? at));
}

/** An item that is overdue happens now, because the clock never runs backwards. */
export function timeOfItem({ frame }: ClusterState, item: QueueItem): VirtualTime {
  return Math.max(item.time, frame.time);
}

/** A command that cannot be carried out is still an event, whose `note` gives the reason. */
export function commandEvent(cluster: ClusterState, command: Command, plan: Plan, time: VirtualTime): SimEvent {
  const node = plan.type === 'nothing' ? NONE : plan.node;
  const note = plan.type === 'nothing' ? plan.note : undefined;
  return { time, node, input: commandInput(cluster, command, plan, time), event: { type: 'command', node, command, note } };
}

function commandInput(cluster: ClusterState, command: Command, plan: Plan, time: VirtualTime): NodeInput | undefined {
  switch (plan.type) {
    // No node takes part in a command that is refused, or that changes only its surroundings, such as the network.
    case 'nothing':
    case 'world':
      return undefined;
    case 'admin':
      return { type: 'admin', ticks: cluster.machine(plan.node).takeTicks(time), op: plan.op };
    case 'request':
      return requestInput(cluster, command, time);
    case 'crash':
      return { type: 'crash', ticks: 0, survive: plan.survive };
    case 'start':
      return cluster.startInput(plan.node);
    case 'disk':
      return { type: 'disk', ticks: 0, op: plan.op };
    default:
      return assertNever(plan);
  }
}

export function requestInput(cluster: ClusterState, command: Command, time: VirtualTime): NodeInput | undefined {
  assert(command.type === 'request', 'only a request command is planned as a request');
  const { node, op, version } = command;
  if (!cluster.setup.raftexample) return cluster.ask(node, op, time, version);
  // etcd's sample application reads without Raft, and responds to a write at once, so no call waits for an answer.
  if (op.type === 'get') return undefined;
  return { type: 'request', ticks: cluster.machine(node).takeTicks(time), request: cluster.calls.newRequest(node, op) };
}

export function queuedEvent(cluster: ClusterState, item: QueueItem): SimEvent {
  const { node, due } = item;
  assert(due.type !== 'write', 'the steady client makes the events for its own writes');
  const time = timeOfItem(cluster, item);
  const machine = cluster.machine(node);
  switch (due.type) {
    case 'boot':
      return { time, node, input: cluster.startInput(node), event: { type: 'boot', node } };
    case 'timer':
      machine.timerQueued = 0;
      // The user has chosen this timeout while the node's clock is stopped.
      if (due.isChosen) machine.advanceClock();
      return { time, node, input: { type: 'tick', ticks: machine.takeTicks(time) }, event: { type: 'timer', node } };
    case 'stored': {
      const { thread, id } = due;
      return { time, node, input: storedInput(machine, thread, id, time), event: { type: 'stored', node, thread, id } };
    }
    case 'deliver': {
      const flight = cluster.network.find(due.message);
      assert(flight !== undefined, 'a message that arrives is in flight');
      const input: NodeInput = { type: 'message', ticks: machine.takeTicks(time), message: flight.message };
      return { time, node, input, event: { type: 'deliver', node, flight } };
    }
    case 'feedback': {
      const { peer, ok, lost } = due;
      const op: AdminOp = lost === undefined ? { type: 'report-snapshot', peer, ok } : { type: 'report-unreachable', peer };
      const input: NodeInput = { type: 'admin', ticks: machine.takeTicks(time), op };
      return { time, node, input, event: { type: 'feedback', node, peer, ok, ...(lost !== undefined && { lost }) } };
    }
    case 'callTimeout':
      return callTimeoutEvent(cluster, due.call, node, time);
    default:
      return assertNever(due);
  }
}

/** Tells a node that its storage work has finished. On a faulty disk, an fsync can fail, or report success without saving anything. */
function storedInput(machine: Machine, thread: StorageThread, id: number, time: VirtualTime): NodeInput {
  const isFlush = thread === 'append';
  const ticks = machine.takeTicks(time, isFlush);
  const { failNextFlush, lying } = machine.view.faults;
  if (isFlush && (failNextFlush || lying)) return { type: 'stored', ticks, thread, id, outcome: failNextFlush ? 'failed' : 'lied' };
  return { type: 'stored', ticks, thread, id };
}

/** A client whose call has timed out either retries or gives up. */
function callTimeoutEvent(cluster: ClusterState, call: number, asked: NodeId, time: VirtualTime): SimEvent {
  const node = retryTarget(cluster, call);
  if (node === NONE) return { time, node: asked, input: undefined, event: { type: 'call-timeout', node: asked, call } };
  const request = cluster.calls.askAgain(call, node);
  cluster.queue.push(time + cluster.setup.callTimeout, node, { type: 'callTimeout', call });
  const input: NodeInput = { type: 'request', ticks: cluster.machine(node).takeTicks(time), request };
  return { time, node, input, event: { type: 'retry', node, call } };
}

/** Returns the next running node after the one that the client asked last, or `NONE` if no node runs or the client has no retries left. */
function retryTarget(cluster: ClusterState, call: number): NodeId {
  const asked = cluster.calls.askedBefore(call);
  if (asked === undefined) return NONE;
  const { length } = cluster.machines;
  for (let offset = 0; offset < length; offset++) {
    const { view } = cluster.machine(((asked + offset) % length) + 1);
    if (view.health === 'up' && !view.paused) return view.id;
  }
  return NONE;
}
