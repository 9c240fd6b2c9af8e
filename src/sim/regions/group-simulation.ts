/**
 * The simulation of one region among many on the same nodes. Replicas are created while it runs, and clients are redirected to it from
 * other regions. Several methods return an event that the caller runs in place of the result of `next`.
 */

import type { ClientOp, NodeInput, NodeOutput, RegionMessage } from '#node';
import { assert, message, type NodeId } from '#raft';
import type { FrameNumber, VirtualTime } from '../command.ts';
import type { Frame, FrameEvent, NodeView, Refused } from '../frame.ts';
import type { QueueItem } from '../loop/event-queue.ts';
import type { Finding } from '../monitors/monitor.ts';
import { changeFrame } from '../network/flight-list.ts';
import { leaderOf, nodeOf } from '../role.ts';
import { isThere } from '../setup.ts';
import { Simulation } from '../simulation.ts';
import { RegionNetwork } from '../variants/region-network.ts';
import type { SimEvent, Upcoming } from '../world-types.ts';
import { checkFirstLeader } from './monitor-first-leader.ts';
import { HibernationMonitor } from './monitor-hibernation.ts';
import { RemovalMonitor } from './monitor-removed.ts';

/** The event in which a client sends a request. */
type RequestEvent = FrameEvent & { readonly type: 'command' | 'retry' };

/** An event of one replica. `coreInput` is the part of `input` that its Raft core was given. */
interface ReplicaEvent {
  readonly input: NodeInput | undefined;
  readonly output: NodeOutput | undefined;
  readonly coreInput: NodeInput | undefined;
  readonly time: VirtualTime;
}

export class GroupSimulation extends Simulation {
  /** The facts that the simulation itself adds to the current event. */
  private ownFacts: Frame['facts'] = [];
  /** The number of the current event's call if it went to a node without a replica, and otherwise 0. */
  private callWithoutReplica = 0;
  private readonly hibernationMonitor = this.setup.hibernate ? new HibernationMonitor(this.setup) : undefined;
  private readonly removalMonitor = new RemovalMonitor();

  override peek(): Upcoming | undefined {
    const next = super.peek();
    return next?.type === 'deliver' && this.machine(next.node).view.health !== 'up' ? { ...next, type: 'boot' } : next;
  }

  /** Records the event as any simulation does, and adds the facts and violations that only regions have. */
  override settle(event: SimEvent, output: NodeOutput | undefined): Frame {
    const before = nodeOf(this.frame.nodes, event.node);
    const { input } = event;
    const { ownFacts, callWithoutReplica } = this;
    this.ownFacts = [];
    this.callWithoutReplica = 0;
    if (callWithoutReplica > 0)
      this.calls.answer({ call: callWithoutReplica, result: { ok: false, refused: true, reason: 'region-not-found' } }, event.time);
    const coreEvent = asSeenByCore(event, output, before);
    const frame = super.settle(coreEvent, output);
    const after = nodeOf(frame.nodes, event.node);
    const isAutoSplit = event.event.type === 'timer' && input?.type === 'admin' && input.op.type === 'split';
    const extraFacts = isAutoSplit ? this.tooLarge(frame, input.op.key) : ownFacts;
    const findings =
      after === undefined ? [] : this.regionFindings(before, after, { input, output, coreInput: coreEvent.input, time: frame.time });
    if (findings.length + extraFacts.length === 0) return frame;
    // A violation is expected once a node has had a fault that Raft does not claim to tolerate.
    const expected = frame.nodes.some(({ faults }) => faults.beyondModel);
    const broken = findings.map((finding) => ({ ...finding, frame: frame.number, expected }));
    this.frame = changeFrame(frame, { facts: [...extraFacts, ...frame.facts], violations: [...frame.violations, ...broken] });
    return this.frame;
  }

  /** Checks the properties that apply only to runs with many regions. */
  private regionFindings(
    before: NodeView | undefined,
    after: NodeView,
    { input, output, coreInput, time }: ReplicaEvent,
  ): readonly Finding[] {
    const watch = this.shared?.watch;
    if (watch === undefined) return [];
    const hibernationFindings = this.hibernationMonitor?.check(before, after, coreInput, time) ?? [];
    const isFirst = this.shared?.isUnborn === true && this.setup.firstTimeouts[after.id - 1] === 1;
    const firstLeaderFindings = isFirst ? checkFirstLeader(after, coreInput) : [];
    return [
      ...watch(before, after),
      ...hibernationFindings,
      ...this.removalMonitor.check(before, after, input, output),
      ...firstLeaderFindings,
    ];
  }

  /** Returns the fact that explains why the region splits itself at `key`. */
  private tooLarge({ nodes }: Frame, key: string): Frame['facts'] {
    const keys = leaderOf({ nodes })?.pairs.size ?? 0;
    return [{ type: 'RegionTooLarge', keys, most: this.setup.regionKeys, key }];
  }

  /** Creates a replica when a first message arrives for it, and delivers the message in the next event (TiKV's `maybe_create_peer`). */
  protected override queuedEvent(item: QueueItem): SimEvent {
    const { node, due, time } = item;
    if (due.type !== 'deliver' || this.machine(node).view.health === 'up') return super.queuedEvent(item);
    this.queue.pushOverdue(time, node, due);
    const firstMessage: RegionMessage | undefined = this.network.find(due.message)?.message;
    const start = this.startReplica(node, Math.max(time, this.frame.time));
    return { ...start, input: { ...start.input, life: firstMessage?.envelope?.to ?? 0 } };
  }

  protected override isMember(node: NodeId): boolean {
    return this.setup.epochs ? isThere(this.machine(node).view, this.setup) : super.isMember(node);
  }

  /** Returns the event that starts a new replica on the node. A replica that has only voted so far is replaced by a new process. */
  startReplica(node: NodeId, time: VirtualTime): SimEvent & { readonly input: NodeInput & { readonly type: 'start' } } {
    this.machine(node).renew();
    return { time, node, input: this.startInput(node), event: { type: 'boot', node } };
  }

  /** Copies the faults that users have given to links and nodes so far, so that they apply to a new region or replica too. */
  inheritFaults({ nodes, links }: Pick<Frame, 'nodes' | 'links'>, time: VirtualTime): void {
    assert(this.network instanceof RegionNetwork, 'a region shares its connections');
    this.network.takeLinks(links);
    for (const { id, faults } of nodes) {
      const machine = this.machine(id);
      if (machine.view.faults.tickPerMille !== faults.tickPerMille) machine.setClock(faults.tickPerMille, time);
      machine.setFaults(faults);
    }
  }

  /** Returns the event in which a client's request reaches a node without a replica of this region, and is refused. */
  requestWithoutReplica(node: NodeId, op: ClientOp, version: number, event: RequestEvent, time: VirtualTime): SimEvent {
    this.agenda.passUntil(time);
    const { call } = this.ask(node, op, time, version).request;
    this.callWithoutReplica = call;
    return { time, node, input: undefined, event: event.type === 'retry' ? { ...event, call } : event };
  }

  /**
   * Returns the event in which the placement driver tells a replica that has long had no leader that it was removed. `life` is the replica
   * ID.
   */
  notifyRemoval(node: NodeId, life: number, time: VirtualTime): SimEvent {
    this.agenda.passUntil(time);
    const envelope = { epoch: undefined, from: 0, to: life, isFarewell: true } as const;
    const notice: RegionMessage = { ...message('MsgVoteResp', { from: node, to: node, reject: true }), envelope };
    const input = { type: 'message', ticks: this.machine(node).takeTicks(time), message: notice } as const;
    this.ownFacts = [{ type: 'PlacementAsked' }];
    return { time, node, input, event: { type: 'timer', node } };
  }

  /** Returns the event in which a node tells its hibernating replica that it has not heard from `peer` since frame `since`. */
  reportSilent(node: NodeId, peer: NodeId, since: FrameNumber, time: VirtualTime): SimEvent {
    this.agenda.passUntil(time);
    const input = { type: 'admin', ticks: this.machine(node).takeTicks(time), op: { type: 'report-unreachable', peer } } as const;
    return { time, node, input, event: { type: 'feedback', node, peer, ok: false, lost: since } };
  }

  /** Returns the event in which a client retries a refused request in this region. The node must be running. */
  retryRequest(node: NodeId, op: ClientOp, version: number, because: Refused, time: VirtualTime): SimEvent {
    this.agenda.passUntil(time);
    const input = this.ask(node, op, time, version);
    return { time, node, input, event: { type: 'retry', node, call: input.request.call, because } };
  }
}

/** Returns the event with the input that reached the replica's Raft core, so that the monitors expect no reaction to anything else. */
function asSeenByCore(event: SimEvent, output: NodeOutput | undefined, before: NodeView | undefined): SimEvent {
  const { input } = event;
  // The core does not count the ticks that passed during hibernation.
  const ticks = before?.member?.isAsleep === true ? 0 : (input?.ticks ?? 0);
  const hasMissedCore = output?.facts.some(({ type }) => type === 'LetterIgnored' || type === 'MemberLeft' || type === 'FellAsleep');
  if (hasMissedCore) return { ...event, input: { type: 'tick', ticks } };
  if (input === undefined || ticks === input.ticks) return event;
  return { ...event, input: { ...input, ticks } as NodeInput };
}
