/** Says for each site what a commit costs with the leader there, and what remains if the site is lost. It reads no faults. */
import type { ConfState, NodeId } from '#raft';
import { decides, type Half, halvesOf, roundTripBetween, type Site, type SiteSetup, type VirtualTime } from '#sim';

export interface SiteRow extends Site {
  /** Its voters, of both halves of a joint configuration. A learner has no vote. */
  readonly voters: number;
  /** The least time of a commit. It is undefined if the site has no voter, and so cannot lead. */
  readonly commit: VirtualTime | undefined;
  /** The voters that remain without the site. A joint configuration has two halves. */
  readonly remaining: readonly Half[];
  /** The cheapest and the dearest commit without the site, which depend on who then leads. It is undefined if no majority remains. */
  readonly commitWithout: readonly [least: VirtualTime, most: VirtualTime] | undefined;
}

export function siteTable(setup: SiteSetup, sites: readonly Site[], conf: ConfState): readonly SiteRow[] {
  const all = [...new Set([...conf.voters, ...conf.votersOutgoing])];
  return sites.map((site) => {
    const own = all.filter((id) => site.nodes.includes(id));
    const remains = (id: NodeId): boolean => !site.nodes.includes(id);
    const remaining = halvesOf(conf, remains);
    const costs = all.filter(remains).map((leader) => commitTime(setup, leader, remaining));
    const whole = halvesOf(conf, () => true);
    return {
      ...site,
      voters: own.length,
      commit: own.length === 0 ? undefined : Math.min(...own.map((leader) => commitTime(setup, leader, whole))),
      remaining,
      commitWithout: decides(remaining) ? [Math.min(...costs), Math.max(...costs)] : undefined,
    };
  });
}

/** A commit takes at least the round trip to the furthest voter of the nearest majority, and a joint configuration needs two majorities. */
function commitTime(setup: SiteSetup, leader: NodeId, halves: readonly Half[]): VirtualTime {
  const tripTo = (id: NodeId): VirtualTime => (id === leader ? 0 : roundTripBetween(setup, leader, id));
  return Math.max(...halves.map(({ have, needed }) => have.map(tripTo).sort((a, b) => a - b)[needed - 1] ?? 0));
}
