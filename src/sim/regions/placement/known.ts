/** All that placement knows at a moment, and what schedulers count in it. */
import type { NodeId } from '#raft';
import type { VirtualTime } from '../../command.ts';
import type { Operator } from './operator.ts';
import type { KnownMachine, KnownRegion } from './reports.ts';
import type { PlacementRules } from './rules.ts';

/** A member that a node got or lost. */
export interface ReplicaMove {
  readonly node: NodeId;
  readonly at: VirtualTime;
  readonly isAdded: boolean;
}

export interface PlacementState {
  readonly now: VirtualTime;
  readonly rules: PlacementRules;
  /** Ascending by their first key. */
  readonly regions: readonly KnownRegion[];
  /** Ascending. */
  readonly machines: readonly KnownMachine[];
  readonly operators: readonly Operator[];
  /** In the last `rules.within`. */
  readonly moved: readonly ReplicaMove[];
}

export function silence({ machines, now }: PlacementState, node: NodeId): VirtualTime {
  return now - (machines.find((machine) => machine.node === node)?.heard ?? now);
}

/** It is heard, so it may lead. */
export function isConnected(known: PlacementState, node: NodeId): boolean {
  return silence(known, node) < known.rules.disconnected && known.machines.some((machine) => machine.node === node);
}

export function hasMajority(known: PlacementState, voters: readonly NodeId[]): boolean {
  return 2 * voters.filter((node) => isConnected(known, node)).length > voters.length;
}

/** It may get members and leaders. */
export function isTarget(known: PlacementState, node: NodeId): boolean {
  return isConnected(known, node) && known.machines.every((machine) => machine.node !== node || !machine.isLeaving);
}

/** Somebody leads it, and says so. */
export function hasLeader({ now, rules }: PlacementState, { heard }: KnownRegion): boolean {
  return now - heard < rules.disconnected;
}

export function isMember({ conf: { voters, votersOutgoing, learners } }: KnownRegion, node: NodeId): boolean {
  return voters.includes(node) || learners.includes(node) || votersOutgoing.includes(node);
}

/** Nothing moves there and nothing is to be repaired, so a scheduler may take it. */
export function isSchedulable(known: PlacementState, region: KnownRegion): boolean {
  const { voters, votersOutgoing, learners } = region.conf;
  return (
    hasLeader(known, region) &&
    votersOutgoing.length + learners.length === 0 &&
    voters.length === known.rules.members &&
    voters.every((node) => isConnected(known, node)) &&
    known.operators.every((operator) => operator.region !== region.info.region)
  );
}

/** How many of the others are in another zone, so that one failure takes neither with the other (PD's DistinctScore). */
export function distinctScore({ rules: { zones } }: PlacementState, node: NodeId, others: readonly NodeId[]): number {
  const zone = zones[node - 1] ?? 0;
  return others.filter((other) => other !== node && zone > 0 && (zones[other - 1] ?? 0) > 0 && zones[other - 1] !== zone).length;
}

/** A member there in place of one here leaves the region as well spread over zones as it is, or better. */
export function isAsSafe(known: PlacementState, { conf: { voters } }: KnownRegion, from: NodeId, to: NodeId): boolean {
  const others = voters.filter((node) => node !== from);
  return distinctScore(known, to, others) >= distinctScore(known, from, others);
}

export function mayMove(known: PlacementState, node: NodeId, isAdded: boolean): boolean {
  return known.moved.filter((each) => each.node === node && each.isAdded === isAdded).length < known.rules.perNode;
}

/** How much of something each node has, and how much operators under way are about to bring (or take, below 0). */
interface Amounts {
  readonly has: ReadonlyMap<NodeId, number>;
  readonly coming: ReadonlyMap<NodeId, number>;
}

export const amount = (amounts: ReadonlyMap<NodeId, number>, node: NodeId): number => amounts.get(node) ?? 0;

function add(to: Map<NodeId, number>, node: NodeId | undefined, more: number): void {
  if (node !== undefined) to.set(node, amount(to, node) + more);
}

export function leaders({ regions, operators }: PlacementState): Amounts {
  const has = new Map<NodeId, number>();
  const coming = new Map<NodeId, number>();
  for (const { leader, info } of regions) {
    add(has, leader, 1);
    const lead = operators.find(({ region }) => region === info.region)?.goal.lead;
    if (lead === undefined || lead === leader) continue;
    add(coming, leader, -1);
    add(coming, lead, 1);
  }
  return { has, coming };
}

export function sizes({ regions, operators }: PlacementState): Amounts {
  const has = new Map<NodeId, number>();
  const coming = new Map<NodeId, number>();
  for (const region of regions) {
    const { conf, size, info } = region;
    for (const node of [...conf.voters, ...conf.learners]) add(has, node, size);
    const { goal } = operators.find((operator) => operator.region === info.region) ?? {};
    if (goal?.add !== undefined && !isMember(region, goal.add)) add(coming, goal.add, size);
    if (goal?.remove !== undefined && isMember(region, goal.remove)) add(coming, goal.remove, -size);
  }
  return { has, coming };
}

/**
 * From one node to another, as PD's `shouldBalance` asks it: what is under way counts against both, `weight` times, so that two operators do not mend the
 * same difference.
 */
export function shouldBalance({ has, coming }: Amounts, from: NodeId, to: NodeId, tolerance: number, weight = 1): boolean {
  const source = amount(has, from) - weight * Math.abs(amount(coming, from)) - tolerance;
  const target = amount(has, to) + weight * Math.abs(amount(coming, to)) + tolerance;
  return source > target;
}

/** The emptiest first; of equals the one with the smaller number. */
export function byAmount(nodes: readonly NodeId[], { has, coming }: Amounts): readonly NodeId[] {
  const of = (node: NodeId) => amount(has, node) + amount(coming, node);
  return nodes.toSorted((a, b) => of(a) - of(b) || a - b);
}

/** The fullest first, likewise. */
export function byAmountDown(nodes: readonly NodeId[], { has, coming }: Amounts): readonly NodeId[] {
  const of = (node: NodeId) => amount(has, node) + amount(coming, node);
  return nodes.toSorted((a, b) => of(b) - of(a) || a - b);
}
