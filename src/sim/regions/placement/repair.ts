/**
 * Restores each region's set of replicas, like PD's replica checker, joint-state checker and learner checker. PD is TiKV's placement
 * driver, and an operator is a change that it makes to one region.
 */
import type { NodeId } from '#raft';
import {
  byAmount,
  byAmountDown,
  distinctScore,
  hasLeader,
  isMember,
  isTarget,
  mayMove,
  type PlacementState,
  silence,
  sizes,
} from './known.ts';
import type { OperatorReason, SchedulerDecision, SchedulerRefusal } from './operator.ts';
import type { KnownRegion } from './reports.ts';
import type { OperatorGoal } from './steps.ts';

const NOTHING: SchedulerDecision = { refusal: { type: 'nothing' } };

/**
 * Proposes an operator for the first region that can be repaired. Failing that, it returns the first obstacle to a repair, if there is one.
 */
export function repair(known: PlacementState): SchedulerDecision {
  const free = known.regions.filter(({ info }) => known.operators.every(({ region }) => region !== info.region));
  const decisions = free.map((region) => repairOf(known, region));
  return decisions.find((decision) => 'proposal' in decision) ?? decisions.find((decision) => decision !== NOTHING) ?? NOTHING;
}

function repairOf(known: PlacementState, region: KnownRegion): SchedulerDecision {
  const { voters, votersOutgoing, learners } = region.conf;
  const { members: wanted, down } = known.rules;
  const propose = (goal: OperatorGoal, reason: OperatorReason): SchedulerDecision => ({
    proposal: { region: region.info.region, by: 'repair', goal, reason },
  });
  if (!hasLeader(known, region)) return { refusal: { type: 'no-leader', region: region.info.region } };
  if (votersOutgoing.length > 0) return propose({}, { type: 'left-over', node: 0 });
  const silent = voters.find((node) => silence(known, node) >= down);
  const leaving = voters.find((node) => known.machines.some((machine) => machine.node === node && machine.isLeaving));
  const [learner] = learners;
  if (learner !== undefined)
    return propose(isTarget(known, learner) ? { add: learner } : { remove: learner }, { type: 'left-over', node: learner });
  const toReplace = silent ?? leaving;
  if (toReplace !== undefined) {
    const reason: OperatorReason =
      silent === undefined ? { type: 'leaving', node: toReplace } : { type: 'silent', node: toReplace, silent: silence(known, toReplace) };
    if (voters.length > wanted) return propose({ remove: toReplace }, reason);
    if (!mayMove(known, toReplace, false)) return { refusal: { type: 'per-node', node: toReplace, most: known.rules.perNode } };
    const to = placeFor(
      known,
      region,
      voters.filter((node) => node !== toReplace),
    );
    return typeof to === 'number' ? propose({ add: to, remove: toReplace }, reason) : { refusal: to };
  }
  if (voters.length < wanted) {
    const to = placeFor(known, region, voters);
    return typeof to === 'number' ? propose({ add: to }, { type: 'too-few', members: voters.length, wanted }) : { refusal: to };
  }
  if (voters.length > wanted) {
    const [worst = 0] = byDistinctScore(known, voters);
    return propose({ remove: worst }, { type: 'too-many', members: voters.length, wanted });
  }
  const disconnected = voters.find((node) => silence(known, node) >= known.rules.disconnected);
  if (disconnected !== undefined)
    return { refusal: { type: 'not-yet', node: disconnected, silent: silence(known, disconnected), after: down } };
  return betterPlace(known, region) ?? NOTHING;
}

/** Sorts voters so that the one with the fewest peers in other zones comes first. A tie goes to the fullest node. */
function byDistinctScore(known: PlacementState, voters: readonly NodeId[]): readonly NodeId[] {
  return byAmountDown(voters, sizes(known)).toSorted((a, b) => distinctScore(known, a, voters) - distinctScore(known, b, voters));
}

/** Proposes to move a replica that shares its zone to a node that spreads the region better (PD's "move to better location"). */
function betterPlace(known: PlacementState, region: KnownRegion): SchedulerDecision | undefined {
  const { zones } = known.rules;
  const { voters } = region.conf;
  const [worst = 0] = byDistinctScore(known, voters);
  const others = voters.filter((node) => node !== worst);
  const other = others.find((node) => distinctScore(known, worst, [node]) === 0);
  if (zones.length === 0 || other === undefined || !mayMove(known, worst, false)) return undefined;
  const to = placeFor(known, region, others);
  if (typeof to !== 'number' || distinctScore(known, to, others) <= distinctScore(known, worst, others)) return undefined;
  const reason = { type: 'zone', node: worst, other, zone: zones[worst - 1] ?? 0 } as const;
  return { proposal: { region: region.info.region, by: 'repair', goal: { add: to, remove: worst }, reason } };
}

/**
 * Chooses the node for a new replica: the emptiest of the nodes that spread the region best, given the voters `others`. If all of those
 * have reached their limit of added replicas, it refuses instead of taking a worse node.
 */
function placeFor(known: PlacementState, region: KnownRegion, others: readonly NodeId[]): NodeId | SchedulerRefusal {
  const all = known.machines.map(({ node }) => node).filter((node) => isTarget(known, node) && !isMember(region, node));
  const most = Math.max(...all.map((node) => distinctScore(known, node, others)));
  const best = all.filter((node) => distinctScore(known, node, others) === most);
  const [first] = best;
  if (first === undefined) return { type: 'no-place', region: region.info.region };
  const free = best.filter((node) => mayMove(known, node, true));
  return byAmount(free, sizes(known))[0] ?? { type: 'per-node', node: first, most: known.rules.perNode };
}
