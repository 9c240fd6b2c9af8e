/**
 * The placement driver's knowledge at one moment, and the queries that its schedulers share. PD is TiKV's placement driver, and an operator
 * is a change that it makes to one region.
 */
import type { NodeId } from '#raft';
import type { VirtualTime } from '../../command.ts';
import type { Operator } from './operator.ts';
import type { KnownMachine, KnownRegion } from './reports.ts';
import type { PlacementRules } from './rules.ts';

/** The addition or removal of a replica that an operator has begun. These count towards the limit for each node. */
export interface ReplicaMove {
  readonly node: NodeId;
  readonly at: VirtualTime;
  readonly isAdded: boolean;
}

export interface PlacementState {
  readonly now: VirtualTime;
  readonly rules: PlacementRules;
  /** The regions in the order of their keys. */
  readonly regions: readonly KnownRegion[];
  /** The nodes in the order of their IDs. */
  readonly machines: readonly KnownMachine[];
  readonly operators: readonly Operator[];
  /** The moves that began within the last `rules.within` microseconds. */
  readonly moved: readonly ReplicaMove[];
}

/** Returns the time since the node's last report, or 0 for an unknown node. */
export function silence({ machines, now }: PlacementState, node: NodeId): VirtualTime {
  return now - (machines.find((machine) => machine.node === node)?.heard ?? now);
}

/** Returns true if the node has reported recently. */
export function isConnected(known: PlacementState, node: NodeId): boolean {
  return silence(known, node) < known.rules.disconnected && known.machines.some((machine) => machine.node === node);
}

export function hasMajority(known: PlacementState, voters: readonly NodeId[]): boolean {
  return 2 * voters.filter((node) => isConnected(known, node)).length > voters.length;
}

/** Returns true if the node may receive replicas and leaders, because it is connected and is not being drained. */
export function isTarget(known: PlacementState, node: NodeId): boolean {
  return isConnected(known, node) && known.machines.every((machine) => machine.node !== node || !machine.isLeaving);
}

/** Returns true if a leader has reported the region recently. */
export function hasLeader({ now, rules }: PlacementState, { heard }: KnownRegion): boolean {
  return now - heard < rules.disconnected;
}

export function isMember({ conf: { voters, votersOutgoing, learners } }: KnownRegion, node: NodeId): boolean {
  return voters.includes(node) || learners.includes(node) || votersOutgoing.includes(node);
}

/** Returns true if a balancing scheduler may use the region. It must have a leader and no operator, and need no repair. */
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

/** Returns how many of the other nodes are in a different zone than `node`, and so do not fail with it (PD's `DistinctScore`). */
export function distinctScore({ rules: { zones } }: PlacementState, node: NodeId, others: readonly NodeId[]): number {
  const zone = zones[node - 1] ?? 0;
  return others.filter((other) => other !== node && zone > 0 && (zones[other - 1] ?? 0) > 0 && zones[other - 1] !== zone).length;
}

/** Returns true if moving the region's replica from `from` to `to` leaves the region at least as well spread over the zones. */
export function isAsSafe(known: PlacementState, { conf: { voters } }: KnownRegion, from: NodeId, to: NodeId): boolean {
  const others = voters.filter((node) => node !== from);
  return distinctScore(known, to, others) >= distinctScore(known, from, others);
}

/** Returns true if the node is still below its limit of added replicas, or of removed ones if `isAdded` is false. */
export function mayMove(known: PlacementState, node: NodeId, isAdded: boolean): boolean {
  return known.moved.filter((each) => each.node === node && each.isAdded === isAdded).length < known.rules.perNode;
}

/** The amount that each node has, such as its number of leaders, and the change that the operators in progress will make to it. */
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
 * Returns true if `from` has so much more than `to` that a move is worthwhile, as in PD's `shouldBalance`. The moves in progress count
 * `weight` times against both nodes, so that two operators do not correct the same difference.
 */
export function shouldBalance({ has, coming }: Amounts, from: NodeId, to: NodeId, tolerance: number, weight = 1): boolean {
  const source = amount(has, from) - weight * Math.abs(amount(coming, from)) - tolerance;
  const target = amount(has, to) + weight * Math.abs(amount(coming, to)) + tolerance;
  return source > target;
}

/** Sorts nodes by their amounts, including the moves in progress, with the emptiest first. A tie goes to the lower ID. */
export function byAmount(nodes: readonly NodeId[], { has, coming }: Amounts): readonly NodeId[] {
  const of = (node: NodeId) => amount(has, node) + amount(coming, node);
  return nodes.toSorted((a, b) => of(a) - of(b) || a - b);
}

/** Sorts nodes by their amounts, including the moves in progress, with the fullest first. A tie goes to the lower ID. */
export function byAmountDown(nodes: readonly NodeId[], { has, coming }: Amounts): readonly NodeId[] {
  const of = (node: NodeId) => amount(has, node) + amount(coming, node);
  return nodes.toSorted((a, b) => of(b) - of(a) || a - b);
}
