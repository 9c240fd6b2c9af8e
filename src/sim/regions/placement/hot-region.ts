/**
 * Spreads the leaders and replicas of hot regions, which get many writes, over the nodes, like PD's balance-hot-region-scheduler. It tries
 * to transfer leadership first, because that needs no snapshot.
 */
import type { NodeId } from '#raft';
import { isAsSafe, isMember, isSchedulable, isTarget, mayMove, type PlacementState } from './known.ts';
import type { SchedulerDecision } from './operator.ts';
import type { KnownRegion } from './reports.ts';

export function hotRegion(known: PlacementState): SchedulerDecision {
  const { hotReports: after, hotRatio } = known.rules;
  const hot = known.regions.filter((region) => region.hot > 0).sort((a, b) => b.written - a.written);
  const [hottest] = hot;
  if (hottest === undefined) return { refusal: { type: 'nothing' } };
  const load = (node: NodeId) => known.regions.reduce((sum, { leader, written }) => sum + (leader === node ? written : 0), 0);
  const targets = known.machines.map(({ node }) => node).filter((node) => isTarget(known, node));
  const mean = targets.reduce((sum, node) => sum + load(node), 0) / Math.max(1, targets.length);
  const eligible = hot.filter((region) => region.hot >= after && isSchedulable(known, region));
  const busy = eligible.filter(({ leader }) => load(leader) > mean * hotRatio);
  for (const { info, leader, written, conf } of busy) {
    const idle = conf.voters
      .filter((node) => targets.includes(node) && load(node) < mean / hotRatio)
      .sort((a, b) => load(a) - load(b) || a - b);
    const [to] = idle;
    if (to === undefined || load(to) + written >= load(leader)) continue;
    const reason = { type: 'load', from: leader, to, high: load(leader), low: load(to), mean } as const;
    return { proposal: { region: info.region, by: 'hot-region', goal: { lead: to }, reason } };
  }
  const moved = known.rules.hotMembers ? moveMember(known, eligible, targets) : undefined;
  if (moved !== undefined) return moved;
  const { info, leader } = busy[0] ?? hottest;
  if (hottest.hot < after) return { refusal: { type: 'not-hot-yet', region: hottest.info.region, reports: hottest.hot, after } };
  return { refusal: busy.length === 0 ? { type: 'nothing' } : { type: 'hot-alone', region: info.region, node: leader } };
}

/** Proposes to move a follower of a hot region from a node whose replicas get many writes to a node whose replicas get few. */
function moveMember(known: PlacementState, eligible: readonly KnownRegion[], targets: readonly NodeId[]): SchedulerDecision | undefined {
  const load = (node: NodeId) => known.regions.reduce((sum, region) => sum + (isMember(region, node) ? region.written : 0), 0);
  const mean = targets.reduce((sum, node) => sum + load(node), 0) / Math.max(1, targets.length);
  const { hotRatio } = known.rules;
  const busy = targets.filter((node) => load(node) > mean * hotRatio).sort((a, b) => load(b) - load(a) || a - b);
  const idle = targets.filter((node) => load(node) < mean / hotRatio).sort((a, b) => load(a) - load(b) || a - b);
  for (const from of busy)
    for (const region of eligible)
      for (const to of idle) {
        if (!isMember(region, from) || region.leader === from || isMember(region, to) || load(to) + region.written >= load(from)) continue;
        if (!isAsSafe(known, region, from, to) || !mayMove(known, to, true) || !mayMove(known, from, false)) continue;
        const reason = { type: 'member-load', from, to, high: load(from), low: load(to), mean } as const;
        return { proposal: { region: region.info.region, by: 'hot-region', goal: { add: to, remove: from }, reason } };
      }
  return undefined;
}
