/**
 * Moves replicas so that all nodes store about the same amount, like PD's balance-region-scheduler. The simulation ignores the capacity of
 * disks, so a node's score is simply the total size of its replicas.
 */
import type { NodeId } from '#raft';
import {
  amount,
  byAmount,
  byAmountDown,
  isAsSafe,
  isConnected,
  isMember,
  isSchedulable,
  isTarget,
  mayMove,
  type PlacementState,
  shouldBalance,
  sizes,
} from './known.ts';
import type { SchedulerDecision } from './operator.ts';
import type { KnownRegion } from './reports.ts';

/** The factor by which the moves in progress are weighted (PD's `influenceAmp`). */
const WEIGHT = 5;

export function balanceRegion(known: PlacementState): SchedulerDecision {
  const amounts = sizes(known);
  const tolerance = toleranceIn(known);
  const nodes = known.machines.map(({ node }) => node).filter((node) => isConnected(known, node));
  const full = byAmountDown(nodes, amounts);
  const empty = byAmount(nodes, amounts).filter((node) => isTarget(known, node));
  const difference = (from: NodeId, to: NodeId) => {
    return { from, to, high: amount(amounts.has, from), low: amount(amounts.has, to), tolerated: 2 * tolerance };
  };
  const regions = known.regions.filter((region) => isSchedulable(known, region) && region.hot === 0);
  for (const source of full) {
    // Replicas that are behind are moved first, then followers, and leaders last.
    const here = regions.filter(({ conf }) => conf.voters.includes(source)).sort((a, b) => costOf(a, source) - costOf(b, source));
    for (const region of here)
      for (const target of empty) {
        if (
          isMember(region, target) ||
          !shouldBalance(amounts, source, target, tolerance, WEIGHT) ||
          !isAsSafe(known, region, source, target)
        )
          continue;
        if (!mayMove(known, target, true)) return { refusal: { type: 'per-node', node: target, most: known.rules.perNode } };
        if (!mayMove(known, source, false)) return { refusal: { type: 'per-node', node: source, most: known.rules.perNode } };
        const reason = { type: 'sizes', ...difference(source, target) } as const;
        return { proposal: { region: region.info.region, by: 'balance-region', goal: { add: target, remove: source }, reason } };
      }
  }
  const [fullest] = full;
  const emptiest = empty.find((node) => node !== fullest);
  if (fullest === undefined || emptiest === undefined) return { refusal: { type: 'nothing' } };
  if (shouldBalance(amounts, fullest, emptiest, tolerance, WEIGHT)) return { refusal: { type: 'no-region', from: fullest, to: emptiest } };
  return { refusal: { type: 'tolerated', of: 'sizes', ...difference(fullest, emptiest) } };
}

/**
 * Returns the tolerance in keys. It is `regionTolerance` average regions, or `regionShare` of the most regions on any node if that is more.
 */
function toleranceIn({ regions, machines, rules }: PlacementState): number {
  const average = regions.reduce((sum, { size }) => sum + size, 0) / Math.max(1, regions.length);
  const counts = machines.map(({ node }) => regions.filter((region) => isMember(region, node)).length);
  return Math.floor(average * Math.max(rules.regionTolerance, rules.regionShare * Math.max(0, ...counts)));
}

function costOf({ leader, pending }: KnownRegion, node: NodeId): number {
  return pending.includes(node) ? 0 : leader === node ? 2 : 1;
}
