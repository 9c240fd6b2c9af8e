/**
 * Store liveness for hibernating regions. Nodes exchange support in regular rounds (liveness.ts). A follower wakes when its node no longer
 * supports the leader's node, and a leader wakes when a quorum no longer supports its own. A failed leader is thus noticed although its
 * region sends no heartbeats.
 */
import type { NodeId, Random } from '#raft';
import type { FrameNumber, VirtualTime } from '../command.ts';
import { BYTES } from '../cost.ts';
import type { NodeView } from '../frame.ts';
import { isQuorum } from '../monitors/monitor.ts';
import { baselineOf } from '../network/links.ts';
import { STREAM, stream } from '../streams.ts';
import type { SimEvent } from '../world-types.ts';
import type { Component, ComponentHost, ComponentViews } from './component.ts';
import type { Group, Plan } from './groups.ts';
import { Liveness } from './liveness.ts';

/** A hibernating replica on `node` that must wake because support between its node and `peer` has expired. */
interface WakeUp {
  readonly group: Group;
  readonly node: NodeId;
  readonly peer: NodeId;
  /** The region's last event. In a hibernating region that is usually the fault that ended the support. */
  readonly since: FrameNumber;
}

export class LivenessComponent implements Component {
  private readonly host: ComponentHost;
  private readonly liveness = new Liveness();
  /** The time between rounds: one heartbeat interval, as in CockroachDB, where both are a second. */
  private readonly interval: VirtualTime;
  private readonly lossRandom: Random;
  /** How often each node has been restarted. */
  private readonly restarts = new Map<NodeId, number>();
  private nextRound: VirtualTime;
  private wakeUps: readonly WakeUp[] = [];

  constructor(host: ComponentHost) {
    this.host = host;
    this.interval = host.setup.tick * host.setup.heartbeatTick;
    this.nextRound = this.interval;
    this.lossRandom = stream(host.seed, STREAM.loss, 0, 0);
  }

  plan(next: Plan | undefined): Plan | undefined {
    const [wakeUp] = this.wakeUps;
    if (wakeUp !== undefined) return this.planWakeUp(wakeUp);
    if (next !== undefined && next.upcoming.time <= this.nextRound) return next;
    return this.host.planRound(this.nextRound, () => this.runRound());
  }

  afterEvent({ event, input, node }: SimEvent): undefined {
    if (event.type === 'command' && input?.type === 'start') this.restarts.set(node, (this.restarts.get(node) ?? 0) + 1);
    // The event may have woken or stopped a replica that was waiting to be woken.
    if (this.wakeUps.length > 0) this.wakeUps = this.wakeUps.filter((each) => isHibernating(this.host.replica(each.group, each.node)));
  }

  private planWakeUp({ group, node, peer, since }: WakeUp): Plan {
    const { time } = this.host.frame();
    const turns = () => {
      this.wakeUps = this.wakeUps.slice(1);
      return [{ group, event: group.simulation.reportSilent(node, peer, since, time) }];
    };
    return { upcoming: { region: group.region, type: 'feedback', node, time }, turns };
  }

  /** A round is one event: its requests and responses take far less time than the interval, and are not drawn. */
  private runRound(): ComponentViews {
    const { host } = this;
    this.nextRound += this.interval;
    const { nodes, regions } = host.frame();
    const running = nodes.filter(({ id }) => host.isRunning(id)).map(({ id }) => ({ id, epoch: this.epochOf(id) }));
    const support = this.liveness.runRound(running, nodes.length, (from, to) => this.isDelivered(from, to));
    this.wakeUps = host.groups.flatMap((group) =>
      running.flatMap(({ id: node }) => {
        const peer = this.expiredPeer(host.replica(group, node));
        return peer === undefined ? [] : { group, node, peer, since: regions?.[group.region - 1]?.number ?? 0 };
      }),
    );
    host.cost.kept += (support.sent.length + support.ended.length) * BYTES.reference;
    return { support };
  }

  /**
   * The node's liveness epoch, which changes when its process restarts. Runs without placement derive it from how often the node's replicas
   * have started, and their hashes depend on that. With placement that would be wrong too often: every replica that returns to a node
   * would end the node's support.
   */
  private epochOf(node: NodeId): number {
    const { host } = this;
    if (host.setup.placement) return this.restarts.get(node) ?? 0;
    return Math.max(...host.groups.map((group) => host.replica(group, node)?.incarnation ?? 0));
  }

  private isDelivered(from: NodeId, to: NodeId): boolean {
    const changed = this.host.frame().links.find((link) => link.from === from && link.to === to);
    const { cut, hold, loss } = changed ?? baselineOf(this.host.setup)(from, to);
    return !cut && !hold && (loss === 0 || this.lossRandom.below(1_000) >= loss);
  }

  /** Returns the node whose expired support must wake this replica; undefined if the replica is awake or may go on hibernating. */
  private expiredPeer(replica: NodeView | undefined): NodeId | undefined {
    if (!isHibernating(replica)) return undefined;
    const { id, state, lead, conf } = replica;
    if (state !== 'StateLeader') return this.liveness.isGranted(id, lead) ? undefined : lead;
    const supports = (by: NodeId) => by === id || this.liveness.isKnown(by, id);
    return isQuorum(conf, supports) ? undefined : conf.voters.find((by) => !supports(by));
  }
}

function isHibernating(replica: NodeView | undefined): replica is NodeView {
  return replica?.health === 'up' && !replica.paused && replica.member?.isAsleep === true;
}
