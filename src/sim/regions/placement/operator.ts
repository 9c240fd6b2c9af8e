/** What placement wants of one region, why, and how far it is; and why it wants nothing. All numbers are data, for whoever words them. */
import type { NodeId } from '#raft';
import type { VirtualTime } from '../../command.ts';
import type { Scheduler } from './rules.ts';
import type { OperatorGoal, OperatorStep, StepName } from './steps.ts';

/** A difference between two nodes that is too large, or is not. `tolerated`: how large it may be. */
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
  /** What an operator that was cancelled has left: a joint configuration, or a learner. */
  | { readonly type: 'left-over'; readonly node: NodeId }
  /** Two of its members are in one zone, and another is free. */
  | { readonly type: 'zone'; readonly node: NodeId; readonly other: NodeId; readonly zone: number }
  | ({ readonly type: 'leaders' } & Difference)
  | ({ readonly type: 'sizes' } & Difference)
  /** Writes a report: to the regions that they lead, or to all of which they have members. */
  | ({ readonly type: 'load' | 'member-load' } & Omit<Difference, 'tolerated'> & { readonly mean: number });

/** The first check that says no. */
export type SchedulerRefusal =
  /** There is nothing to repair, or nothing that is written to much. */
  | { readonly type: 'nothing' }
  | { readonly type: 'not-yet'; readonly node: NodeId; readonly silent: VirtualTime; readonly after: VirtualTime }
  /** Every other node has a member already, is silent, or is to be emptied. */
  | { readonly type: 'no-place'; readonly region: number }
  | { readonly type: 'no-leader'; readonly region: number }
  | { readonly type: 'operators'; readonly most: number }
  | { readonly type: 'per-node'; readonly node: NodeId; readonly most: number }
  | ({ readonly type: 'tolerated'; readonly of: 'leaders' | 'sizes' } & Difference)
  /** The difference is large, but no region can make it smaller. */
  | { readonly type: 'no-region'; readonly from: NodeId; readonly to: NodeId }
  | { readonly type: 'not-hot-yet'; readonly region: number; readonly reports: number; readonly after: number }
  /** It makes most of the load itself: wherever it goes, that node is the busy one. */
  | { readonly type: 'hot-alone'; readonly region: number; readonly node: NodeId };

export interface Proposal {
  readonly region: number;
  readonly by: Scheduler;
  readonly goal: OperatorGoal;
  readonly reason: OperatorReason;
}

export interface Operator extends Proposal {
  /** The count of membership changes when it began. */
  readonly epoch: number;
  /** All of them, in their order. */
  readonly steps: readonly StepName[];
  /** The next one; undefined: there is none. */
  readonly step: OperatorStep | undefined;
  /** When this step became the next one, and when it was asked for last; 0 = never. */
  readonly since: VirtualTime;
  readonly asked: VirtualTime;
}

/** `changed`: somebody else has changed the members of the region. */
export type OperatorOutcome = 'done' | 'timeout' | 'changed' | 'node-down';

export interface EndedOperator {
  readonly operator: Operator;
  readonly outcome: OperatorOutcome;
  readonly at: VirtualTime;
}

export type SchedulerDecision = { readonly proposal: Proposal } | { readonly refusal: SchedulerRefusal };
