/**
 * Finds replicas that were removed while they were cut off, and that no former peer is left to tell. A replica that has had no leader for a
 * long time asks the placement driver, which has the newest list of members that any replica knows. If the replica is still a member, the
 * question changes nothing, so it is not simulated as an event.
 */
import type { NodeId } from '#raft';
import type { VirtualTime } from '../command.ts';
import type { Frame, NodeView } from '../frame.ts';
import type { ClusterSetup } from '../setup.ts';
import type { Upcoming } from '../world-types.ts';

interface LeaderlessReplica {
  readonly region: number;
  readonly node: NodeId;
  /** The replica ID. */
  readonly life: number;
  /** The time since which the replica has had no leader. In the result of `next`, it is the time at which the replica asks. */
  readonly time: VirtualTime;
}

export class OrphanedReplicas {
  /** The time without a leader after which a replica asks, in microseconds. If it is 0, no replica ever asks. */
  private readonly timeout: VirtualTime;
  private leaderless: readonly LeaderlessReplica[] = [];

  constructor({ leaderMissing }: Pick<ClusterSetup, 'leaderMissing'>) {
    this.timeout = leaderMissing;
  }

  /** Updates the region's leaderless replicas after one of its events. */
  update(region: number, { nodes, time }: Frame): void {
    if (this.timeout === 0) return;
    const before = this.leaderless.filter((each) => each.region === region);
    const now = nodes.filter(isLeaderless).map(({ id, member }): LeaderlessReplica => {
      const life = member?.life ?? 0;
      return before.find((each) => each.node === id && each.life === life) ?? { region, node: id, life, time };
    });
    if (before.length + now.length > 0) this.leaderless = [...this.leaderless.filter((each) => each.region !== region), ...now];
  }

  /** Returns the first removed replica that asks the placement driver before the event `next`, if there is one. */
  next({ keys = [], time: now }: Frame, next: Upcoming | undefined): LeaderlessReplica | undefined {
    const isRemoved = ({ region, node, life }: LeaderlessReplica) =>
      keys.some(({ info }) => info?.region === region && !info.members.some(([id, current]) => id === node && current === life));
    const due = this.leaderless.filter(isRemoved).map((each) => ({ ...each, time: Math.max(now, each.time + this.timeout) }));
    const [first] = due.sort((a, b) => a.time - b.time);
    return first === undefined || (next !== undefined && next.time <= first.time) ? undefined : first;
  }
}

function isLeaderless({ health, paused, state, lead, member }: NodeView): boolean {
  return health === 'up' && !paused && state !== 'StateLeader' && lead === 0 && member?.isGone === false;
}
