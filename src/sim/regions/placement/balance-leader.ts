/** Nodes lead about as many regions each (PD's balance-leader-scheduler, by count). */
import type { NodeId } from '#raft';
import {
  amount,
  byAmount,
  byAmountDown,
  isConnected,
  isSchedulable,
  isTarget,
  leaders,
  type PlacementState,
  shouldBalance,
} from './known.ts';
import type { SchedulerDecision } from './operator.ts';

/** In turn: away from the fullest node, towards the emptiest, away from the next one, and so on. */
export function balanceLeader(known: PlacementState): SchedulerDecision {
  const amounts = leaders(known);
  const { leaderTolerance: tolerance } = known.rules;
  const nodes = known.machines.map(({ node }) => node).filter((node) => isConnected(known, node));
  const full = byAmountDown(nodes, amounts);
  const empty = byAmount(nodes, amounts).filter((node) => isTarget(known, node));
  const difference = (from: NodeId, to: NodeId) => {
    return { from, to, high: amount(amounts.has, from), low: amount(amounts.has, to), tolerated: 2 * tolerance };
  };
  const regions = known.regions.filter((region) => isSchedulable(known, region));
  const move = (from: readonly NodeId[], to: readonly NodeId[]): SchedulerDecision | undefined => {
    for (const source of from)
      for (const target of to) {
        if (source === target || !shouldBalance(amounts, source, target, tolerance)) continue;
        const region = regions.find(
          ({ leader, conf, pending }) => leader === source && conf.voters.includes(target) && !pending.includes(target),
        );
        if (region === undefined) continue;
        const reason = { type: 'leaders', ...difference(source, target) } as const;
        return { proposal: { region: region.info.region, by: 'balance-leader', goal: { lead: target }, reason } };
      }
    return undefined;
  };
  for (const at of nodes.keys()) {
    const found = move(full.slice(at, at + 1), empty) ?? move(full, empty.slice(at, at + 1));
    if (found !== undefined) return found;
  }
  const [fullest] = full;
  const emptiest = empty.find((node) => node !== fullest);
  if (fullest === undefined || emptiest === undefined) return { refusal: { type: 'nothing' } };
  if (shouldBalance(amounts, fullest, emptiest, tolerance)) return { refusal: { type: 'no-region', from: fullest, to: emptiest } };
  return { refusal: { type: 'tolerated', of: 'leaders', ...difference(fullest, emptiest) } };
}
