/** The state of the placement driver that a frame shows. */
import type { PlacementReach } from '../../command.ts';
import type { EndedOperator, Operator, SchedulerRefusal } from './operator.ts';
import type { KnownMachine } from './reports.ts';
import type { PlacementRules, Scheduler } from './rules.ts';

export interface PlacementView {
  readonly reach: PlacementReach;
  readonly machines: readonly KnownMachine[];
  readonly operators: readonly Operator[];
  /** The operators that finished most recently, oldest first. */
  readonly ended: readonly EndedOperator[];
  /** The reason why each scheduler proposes no further operator at present. */
  readonly refusals: Readonly<Partial<Record<Scheduler, SchedulerRefusal>>>;
  /** The parameters that the driver uses. */
  readonly rules: PlacementRules;
  /** PD's default parameters, for comparison. */
  readonly standard: PlacementRules;
}
