/**
 * Members that were removed while they were cut off, and whose old partners are gone, too: nobody is left to tell them. Who has had no leader for a long time
 * asks placement, which here knows what the newest member knows. Who is told that it still is a member asks again later; that changes nothing, so it is no event.
 */
import type { NodeId } from '#raft';
import type { VirtualTime } from '../command.ts';
import type { Frame, NodeView } from '../frame.ts';
import type { ClusterSetup } from '../setup.ts';
import type { Upcoming } from '../world-types.ts';

interface LeaderlessReplica {
  readonly region: number;
  readonly node: NodeId;
  readonly life: number;
  /** When it had its last leader; then, when it asks. */
  readonly time: VirtualTime;
}

export class OrphanedReplicas {
  /** Microseconds; 0: none asks. */
  private readonly timeout: VirtualTime;
  private leaderless: readonly LeaderlessReplica[] = [];

  constructor({ leaderMissing }: Pick<ClusterSetup, 'leaderMissing'>) {
    this.timeout = leaderMissing;
  }

  /** After an event of that region. */
  update(region: number, { nodes, time }: Frame): void {
    if (this.timeout === 0) return;
    const before = this.leaderless.filter((each) => each.region === region);
    const now = nodes.filter(isLeaderless).map(({ id, member }): LeaderlessReplica => {
      const life = member?.life ?? 0;
      return before.find((each) => each.node === id && each.life === life) ?? { region, node: id, life, time };
    });
    if (before.length + now.length > 0) this.leaderless = [...this.leaderless.filter((each) => each.region !== region), ...now];
  }

  /** The first that asks before `next`, and is no member any more. */
  next({ keys = [], time: now }: Frame, next: Upcoming | undefined): LeaderlessReplica | undefined {
    const isOut = ({ region, node, life }: LeaderlessReplica) =>
      keys.some(({ info }) => info?.region === region && !info.members.some(([id, current]) => id === node && current === life));
    const due = this.leaderless.filter(isOut).map((each) => ({ ...each, time: Math.max(now, each.time + this.timeout) }));
    const [first] = due.sort((a, b) => a.time - b.time);
    return first === undefined || (next !== undefined && next.time <= first.time) ? undefined : first;
  }
}

function isLeaderless({ health, paused, state, lead, member }: NodeView): boolean {
  return health === 'up' && !paused && state !== 'StateLeader' && lead === 0 && member?.isGone === false;
}
