/**
 * Chooses the commands of a chaos run at random: client requests, the kinds of faults that were drawn for this run (its `Swarm`), and
 * recoveries.
 */

import type { ClientOp } from '#node';
import type { ConfChangeType, NodeId, Random } from '#raft';
import type { Command, Frame } from '#sim';
import { DAMAGE_PLACES, leaderOf, nodeOf } from '#sim';
import type { DrivenRun } from './driven-run.ts';
import type { ExtraFaults } from './extra-faults.ts';
import { CommandQueue, DelayedReplies, MomentFaults } from './moments.ts';
import { type FaultKind, pick, type Swarm } from './swarm.ts';

export class Driver {
  readonly #swarm: Swarm;
  readonly #random: Random;
  readonly #plans = new CommandQueue();
  readonly #momentFaults: MomentFaults;
  readonly #delayedReplies: DelayedReplies;
  readonly #extraFaults: ExtraFaults;
  readonly #damagedDisks = new Set<NodeId>();
  #value = 0;

  constructor(swarm: Swarm, random: Random, extraFaults: ExtraFaults) {
    this.#swarm = swarm;
    this.#random = random;
    this.#momentFaults = new MomentFaults(random);
    this.#delayedReplies = new DelayedReplies(random);
    this.#extraFaults = extraFaults;
  }

  /** Returns the next command, or undefined if the run should continue with its next event. */
  next(run: DrivenRun): Command | undefined {
    const { head } = run;
    const planned = this.#plans.next(head);
    const priority = planned ?? this.#extraFaults.next(head);
    if (priority !== undefined) return priority;
    const { eventsPerFault, eventsPerRequest, faultKinds, strategy } = this.#swarm;
    if (strategy === 'moments') this.#plans.add(this.#momentFaults.next(head));
    if (strategy === 'museum') this.#plans.add(this.#delayedReplies.next(head));
    if (this.#random.below(eventsPerRequest) === 0) return this.#request(head);
    if (this.#random.below(eventsPerFault) !== 0) return undefined;
    // Recoveries are as frequent as faults, so that the cluster does not stay broken.
    if (this.#random.below(2) === 0) return this.#recovery(head);
    return this.#fault(head, pick(this.#random, faultKinds));
  }

  #request(frame: Frame): Command {
    const key = pick(this.#random, ['x', 'x', 'y']);
    const value = `${++this.#value}`;
    const node = this.#requestTarget(frame);
    const known = nodeOf(frame.nodes, node)?.pairs.get(key) ?? null;
    if (this.#swarm.workload !== undefined) return { type: 'request', node, op: this.#appendOrRead(key) };
    return {
      type: 'request',
      node,
      op: pick(this.#random, [
        { type: 'put', key, value },
        { type: 'put', key, value },
        { type: 'get', key },
        { type: 'get', key },
        { type: 'cas', key, expect: known, value },
        { type: 'delete', key },
      ] as const),
    };
  }

  /** Appends one letter after another, so that a duplicate shows in the value. A rare delete makes room again. */
  #appendOrRead(key: string): ClientOp {
    const draw = this.#random.below(20);
    if (draw === 0) return { type: 'delete', key };
    if (draw < 12) return { type: 'append', key, value: String.fromCharCode(97 + (this.#value % 26)) };
    return draw < 16 && this.#swarm.workload === 'local-reads' ? { type: 'get', key, local: true } : { type: 'get', key };
  }

  /** Returns the node that gets a request. It is usually the leader, and sometimes a deposed leader or a random node. */
  #requestTarget(frame: Frame): NodeId {
    const leader = leaderOf(frame)?.id;
    const draw = this.#random.below(6);
    if (leader === undefined || draw === 0) return this.#any(frame);
    const deposed =
      draw < 3 ? frame.nodes.find(({ id, health, state }) => health === 'up' && state === 'StateLeader' && id !== leader) : undefined;
    return deposed?.id ?? leader;
  }

  #recovery(frame: Frame): Command | undefined {
    const down = frame.nodes.filter((node) => node.health !== 'up' && node.incarnation > 0 && !node.faults.lost);
    const paused = frame.nodes.filter((node) => node.paused);
    const choices: Command[] = [{ type: 'heal-all' }];
    if (down.length > 0) choices.push({ type: 'restart', node: pick(this.#random, down).id });
    if (paused.length > 0) choices.push({ type: 'resume', node: pick(this.#random, paused).id });
    const full = down.find((node) => node.failure?.code === 'disk-full');
    if (full !== undefined) choices.push({ type: 'disk-capacity', node: full.id, bytes: 1_000_000 });
    const held = frame.flights.filter((flight) => flight.status === 'held');
    if (held.length > 0 && this.#swarm.strategy !== 'museum') choices.push({ type: 'release', message: pick(this.#random, held).id });
    return pick(this.#random, choices);
  }

  #fault(frame: Frame, kind: FaultKind): Command | undefined {
    const node = this.#victim(frame);
    const other = this.#any(frame);
    switch (kind) {
      case 'crash':
        return { type: 'crash', node, survive: { keep: this.#random.below(4), tornBytes: 8 * this.#random.below(12) } };
      case 'pause':
        return { type: 'pause', node };
      case 'partition':
        return this.#partition(frame, node);
      case 'one-way':
        return { type: 'cut', from: node, to: other, both: false };
      case 'links':
        return this.#link(node, other);
      case 'museum':
        return this.#message(frame, node);
      case 'campaign':
        return pick<Command>(this.#random, [
          { type: 'campaign', node: other },
          { type: 'forget-leader', node: other },
        ]);
      case 'transfer':
        return { type: 'transfer-leader', node: leaderOf(frame)?.id ?? node, to: other };
      case 'members':
        return this.#members(frame);
      case 'snapshot':
        return { type: 'snapshot', node };
      case 'flush':
        return pick<Command>(this.#random, [
          { type: 'flush-latency', node, micros: pick(this.#random, [0, 20_000, 300_000]) },
          { type: 'flush-latency', node, micros: 1_500 },
          { type: 'fail-flush', node },
        ]);
      case 'disk':
        return this.#disk(frame);
      default:
        return pick<Command>(this.#random, [
          { type: 'mute-feedback', node, on: this.#random.below(2) === 0 },
          { type: 'report-unreachable', node, peer: other },
          { type: 'report-snapshot', node, peer: other, ok: this.#random.below(2) === 0 },
        ]);
    }
  }

  #partition(frame: Frame, node: NodeId): Command {
    const all = frame.nodes.map(({ id }) => id);
    const rest = all.filter((id) => id !== node);
    const side = all.filter(() => this.#random.below(2) === 0);
    const bridge = rest.flatMap((id, i) => rest.filter((_, j) => i % 2 !== j % 2).map((to) => [id, to] as const));
    return pick<Command>(this.#random, [
      { type: 'partition', groups: [[node], rest] },
      { type: 'partition', groups: [side, all.filter((id) => !side.includes(id))] },
      // One node reaches all the others, which are divided into two halves that cannot reach each other.
      { type: 'topology', cut: bridge },
    ]);
  }

  #link(from: NodeId, to: NodeId): Command {
    const both = this.#random.below(2) === 0;
    if (this.#swarm.strategy === 'delays')
      return { type: 'link', from, to, both, latency: pick(this.#random, [500, 40_000, 400_000]), jitter: 0 };
    return pick<Command>(this.#random, [
      { type: 'link', from, to, both, latency: pick(this.#random, [500, 40_000, 200_000]) },
      { type: 'link', from, to, both, loss: pick(this.#random, [0, 300, 800]) },
      { type: 'link', from, to, both, duplicate: pick(this.#random, [0, 500]), reorder: true },
    ]);
  }

  /** Holds, duplicates, delays, drops or delivers a message from or to the node. */
  #message(frame: Frame, node: NodeId): Command | undefined {
    const candidates = frame.flights.filter(({ status, message }) => status === 'flying' && (message.from === node || message.to === node));
    if (candidates.length === 0) return undefined;
    const { id } = pick(this.#random, candidates);
    return pick<Command>(this.#random, [
      { type: 'hold', message: id },
      { type: 'duplicate', message: id },
      { type: 'delay', message: id, micros: pick(this.#random, [50_000, 400_000, 2_000_000]) },
      { type: 'drop', message: id },
      { type: 'deliver', message: id },
    ]);
  }

  #members(frame: Frame): Command {
    const node = leaderOf(frame)?.id ?? this.#any(frame);
    const count = frame.nodes.length;
    if (count < 7 && this.#random.below(4) === 0) return { type: 'add-machine' };
    const v1 = this.#random.below(2) === 0;
    const changes = Array.from({ length: v1 ? 1 : 1 + this.#random.below(2) }, () => ({
      type: pick(this.#random, CHANGES),
      nodeId: 1 + this.#random.below(count),
    }));
    const transition = pick(this.#random, [
      'ConfChangeTransitionAuto',
      'ConfChangeTransitionJointImplicit',
      'ConfChangeTransitionJointExplicit',
    ] as const);
    return {
      type: 'conf-change',
      node,
      changes: this.#random.below(6) === 0 && !v1 ? [] : changes,
      transition: v1 ? 'ConfChangeTransitionAuto' : transition,
      v1,
    };
  }

  /** Damages or loses the disk of a node that is down, but only ever for a minority. If no node is down, it changes a disk's capacity. */
  #disk(frame: Frame): Command | undefined {
    const down = frame.nodes.filter((node) => node.health !== 'up' && node.incarnation > 0);
    const victim = down.find(({ id }) => this.#damagedDisks.has(id)) ?? down[0];
    if (victim === undefined) return { type: 'disk-capacity', node: this.#any(frame), bytes: pick(this.#random, [0, 30_000, 1_000_000]) };
    if (!this.#damagedDisks.has(victim.id) && this.#damagedDisks.size >= this.#swarm.disks) return undefined;
    this.#damagedDisks.add(victim.id);
    const where = pick(this.#random, DAMAGE_PLACES);
    return this.#random.below(5) === 0
      ? { type: 'lose-disk', node: victim.id }
      : { type: 'damage', node: victim.id, where, bit: this.#random.below(2_000) };
  }

  /** Returns the node that a fault hits. The `leader` strategy prefers the leader more strongly than the others do. */
  #victim(frame: Frame): NodeId {
    const isLeaderHit = this.#swarm.strategy === 'leader' ? this.#random.below(3) > 0 : this.#random.below(4) === 0;
    return (isLeaderHit ? leaderOf(frame)?.id : undefined) ?? this.#any(frame);
  }

  #any(frame: Frame): NodeId {
    return 1 + this.#random.below(frame.nodes.length);
  }
}

const CHANGES: readonly ConfChangeType[] = ['ConfChangeAddNode', 'ConfChangeAddNode', 'ConfChangeRemoveNode', 'ConfChangeAddLearnerNode'];
