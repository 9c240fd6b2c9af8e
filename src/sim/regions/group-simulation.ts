/** The simulation of one group among many on the same machines: members come to be while it runs, and clients are sent here by other groups. */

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

/** How a client comes to ask. */
type RequestEvent = FrameEvent & { readonly type: 'command' | 'retry' };

/** An event of one member. `heard`: what of it its core was given. */
interface ReplicaEvent {
  readonly input: NodeInput | undefined;
  readonly output: NodeOutput | undefined;
  readonly coreInput: NodeInput | undefined;
  readonly time: VirtualTime;
}

export class GroupSimulation extends Simulation {
  /** What the simulation itself tells of the event that is under way. */
  private ownFacts: Frame['facts'] = [];
  /** The call of that event that no member answers. */
  private callWithoutReplica = 0;
  private readonly hibernationMonitor = this.setup.hibernate ? new HibernationMonitor(this.setup) : undefined;
  private readonly removalMonitor = new RemovalMonitor();

  override peek(): Upcoming | undefined {
    const next = super.peek();
    return next?.type === 'deliver' && this.machine(next.node).view.health !== 'up' ? { ...next, type: 'boot' } : next;
  }

  override settle(event: SimEvent, output: NodeOutput | undefined): Frame {
    const before = nodeOf(this.frame.nodes, event.node);
    const { input } = event;
    const { ownFacts: told, callWithoutReplica: stranger } = this;
    this.ownFacts = [];
    this.callWithoutReplica = 0;
    if (stranger > 0) this.calls.answer({ call: stranger, result: { ok: false, refused: true, reason: 'region-not-found' } }, event.time);
    // What the member has not been given says nothing of what it owes.
    const isIgnored = output?.facts.some(({ type }) => type === 'LetterIgnored' || type === 'MemberLeft' || type === 'FellAsleep');
    // What passed while it slept was no time for its core.
    const ticks = before?.member?.isAsleep === true ? 0 : (input?.ticks ?? 0);
    const heard = input === undefined || ticks === input.ticks ? event : { ...event, input: { ...input, ticks } as NodeInput };
    const given = isIgnored ? { ...event, input: { type: 'tick', ticks } as const } : heard;
    const frame = super.settle(given, output);
    const after = nodeOf(frame.nodes, event.node);
    const isSize = given.event.type === 'timer' && input?.type === 'admin' && input.op.type === 'split';
    const more = isSize ? this.tooLarge(frame, input.op.key) : told;
    const findings =
      after === undefined ? [] : this.regionFindings(before, after, { input, output, coreInput: given.input, time: frame.time });
    if (findings.length + more.length === 0) return frame;
    const expected = frame.nodes.some(({ faults }) => faults.beyondModel);
    const broken = findings.map((finding) => ({ ...finding, frame: frame.number, expected }));
    this.frame = changeFrame(frame, { facts: [...more, ...frame.facts], violations: [...frame.violations, ...broken] });
    return this.frame;
  }

  /** What one group alone cannot break. */
  private regionFindings(
    before: NodeView | undefined,
    after: NodeView,
    { input, output, coreInput: heard, time }: ReplicaEvent,
  ): readonly Finding[] {
    const watch = this.shared?.watch;
    if (watch === undefined) return [];
    const sleepless = this.hibernationMonitor?.check(before, after, heard, time) ?? [];
    const isFirst = this.shared?.isUnborn === true && this.setup.firstTimeouts[after.id - 1] === 1;
    const late = isFirst ? checkFirstLeader(after, heard) : [];
    return [...watch(before, after), ...sleepless, ...this.removalMonitor.check(before, after, input, output), ...late];
  }

  private tooLarge({ nodes }: Frame, key: string): Frame['facts'] {
    const keys = leaderOf({ nodes })?.pairs.size ?? 0;
    return [{ type: 'RegionTooLarge', keys, most: this.setup.regionKeys, key }];
  }

  /** A first message to who is no member yet finds one a moment later (TiKV's `maybe_create_peer`). */
  protected override queuedEvent(item: QueueItem): SimEvent {
    const { node, due, time } = item;
    if (due.type !== 'deliver' || this.machine(node).view.health === 'up') return super.queuedEvent(item);
    this.queue.pushOverdue(time, node, due);
    const letter: RegionMessage | undefined = this.network.find(due.message)?.message;
    const born = this.startReplica(node, Math.max(time, this.frame.time));
    return { ...born, input: { ...born.input, life: letter?.envelope?.to ?? 0 } };
  }

  protected override isMember(node: NodeId): boolean {
    return this.setup.epochs ? isThere(this.machine(node).view, this.setup) : super.isMember(node);
  }

  /** In the place of `next`: a split has made a member there. One that has only voted so far is started anew. */
  startReplica(node: NodeId, time: VirtualTime): SimEvent & { readonly input: NodeInput & { readonly type: 'start' } } {
    this.machine(node).renew();
    return { time, node, input: this.startInput(node), event: { type: 'boot', node } };
  }

  /** The world that it comes into: what people have done to links and machines so far. */
  inheritFaults({ nodes, links }: Pick<Frame, 'nodes' | 'links'>, time: VirtualTime): void {
    assert(this.network instanceof RegionNetwork, 'a region shares its connections');
    this.network.takeLinks(links);
    for (const { id, faults } of nodes) {
      const machine = this.machine(id);
      if (machine.view.faults.tickPerMille !== faults.tickPerMille) machine.setClock(faults.tickPerMille, time);
      machine.suffer(faults);
    }
  }

  /** In the place of `next`: a client asks a node that has no member of this region, and hears that. */
  requestWithoutReplica(node: NodeId, op: ClientOp, version: number, event: RequestEvent, time: VirtualTime): SimEvent {
    this.agenda.passUntil(time);
    const { call } = this.ask(node, op, time, version).request;
    this.callWithoutReplica = call;
    return { time, node, input: undefined, event: event.type === 'retry' ? { ...event, call } : event };
  }

  /** In the place of `next`: placement tells a member that has long had no leader that it is none any more. */
  notifyRemoval(node: NodeId, life: number, time: VirtualTime): SimEvent {
    this.agenda.passUntil(time);
    const envelope = { epoch: undefined, from: 0, to: life, isFarewell: true } as const;
    const farewell: RegionMessage = { ...message('MsgVoteResp', { from: node, to: node, reject: true }), envelope };
    const input = { type: 'message', ticks: this.machine(node).takeTicks(time), message: farewell } as const;
    this.ownFacts = [{ type: 'PlacementAsked' }];
    return { time, node, input, event: { type: 'timer', node } };
  }

  /** In the place of `next`: the node has not heard from that other one since that frame, and tells its member, which sleeps. */
  reportSilent(node: NodeId, peer: NodeId, since: FrameNumber, time: VirtualTime): SimEvent {
    this.agenda.passUntil(time);
    const input = { type: 'admin', ticks: this.machine(node).takeTicks(time), op: { type: 'report-unreachable', peer } } as const;
    return { time, node, input, event: { type: 'feedback', node, peer, ok: false, lost: since } };
  }

  /** In the place of `next`: a client that was refused elsewhere asks here, at a node that runs. */
  retryRequest(node: NodeId, op: ClientOp, version: number, because: Refused, time: VirtualTime): SimEvent {
    this.agenda.passUntil(time);
    const input = this.ask(node, op, time, version);
    return { time, node, input, event: { type: 'retry', node, call: input.request.call, because } };
  }
}
