/**
 * An operator, as in PD, is a change that the placement driver makes to one region, step by step. These types describe operators, the
 * reasons for them, and the reasons for proposing none. They hold only data, which the UI puts into words.
 */
import type { NodeId } from '#raft';
import type { VirtualTime } from '../../command.ts';
import type { Scheduler } from './rules.ts';
import type { OperatorGoal, OperatorStep, StepName } from './steps.ts';

/** The amounts on two nodes: `high` on `from`, and `low` on `to`. `tolerated` is the largest difference that causes no move. */
interface Difference {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly high: number;
  readonly low: number;
  readonly tolerated: number;
}

export type OperatorReason =
  | { readonly type: 'silent'; readonly node: NodeId; readonly silent: VirtualTime }
  | { readonly type: 'leaving'; readonly node: NodeId }
  | { readonly type: 'too-few'; readonly members: number; readonly wanted: number }
  | { readonly type: 'too-many'; readonly members: number; readonly wanted: number }
  /** A cancelled operator has left a learner on `node`, or a joint configuration if `node` is 0. */
  | { readonly type: 'left-over'; readonly node: NodeId }
  /** Two of the region's replicas are in the same zone, and another node would spread them better. */
  | { readonly type: 'zone'; readonly node: NodeId; readonly other: NodeId; readonly zone: number }
  | ({ readonly type: 'leaders' } & Difference)
  | ({ readonly type: 'sizes' } & Difference)
  /** The nodes' writes per report differ. `load` counts the regions that a node leads, and `member-load` all of which it has a replica. */
  | ({ readonly type: 'load' | 'member-load' } & Omit<Difference, 'tolerated'> & { readonly mean: number });

/** The reason why a scheduler proposes no operator. */
export type SchedulerRefusal =
  /** No region needs repair, or no hot region overloads a node. */
  | { readonly type: 'nothing' }
  | { readonly type: 'not-yet'; readonly node: NodeId; readonly silent: VirtualTime; readonly after: VirtualTime }
  /** Every node already has a replica of the region, is disconnected, or is being drained. */
  | { readonly type: 'no-place'; readonly region: number }
  | { readonly type: 'no-leader'; readonly region: number }
  | { readonly type: 'operators'; readonly most: number }
  | { readonly type: 'per-node'; readonly node: NodeId; readonly most: number }
  | ({ readonly type: 'tolerated'; readonly of: 'leaders' | 'sizes' } & Difference)
  /** The difference is too large, but no region can be moved to reduce it. */
  | { readonly type: 'no-region'; readonly from: NodeId; readonly to: NodeId }
  | { readonly type: 'not-hot-yet'; readonly region: number; readonly reports: number; readonly after: number }
  /** No transfer would help, typically because the region causes most of the load itself, and would overload any node that leads it. */
  | { readonly type: 'hot-alone'; readonly region: number; readonly node: NodeId };

export interface Proposal {
  readonly region: number;
  readonly by: Scheduler;
  readonly goal: OperatorGoal;
  readonly reason: OperatorReason;
}

export interface Operator extends Proposal {
  /** The region's count of membership changes when the operator began. */
  readonly epoch: number;
  /** All the operator's steps, in order. */
  readonly steps: readonly StepName[];
  /** The current step, or undefined if none is left. */
  readonly step: OperatorStep | undefined;
  /** The time at which the current step began. */
  readonly since: VirtualTime;
  /** The time at which the leader was last asked to carry out the current step, or 0 if it has not been asked. */
  readonly asked: VirtualTime;
}

/** The way in which an operator has ended. `changed` means that something else has changed the region's members. */
export type OperatorOutcome = 'done' | 'timeout' | 'changed' | 'node-down';

export interface EndedOperator {
  readonly operator: Operator;
  readonly outcome: OperatorOutcome;
  readonly at: VirtualTime;
}

export type SchedulerDecision = { readonly proposal: Proposal } | { readonly refusal: SchedulerRefusal };
