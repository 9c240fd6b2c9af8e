/** What can be seen of placement in a frame. */
import type { PlacementReach } from '../../command.ts';
import type { EndedOperator, Operator, SchedulerRefusal } from './operator.ts';
import type { KnownMachine } from './reports.ts';
import type { PlacementRules, Scheduler } from './rules.ts';

export interface PlacementView {
  readonly reach: PlacementReach;
  readonly machines: readonly KnownMachine[];
  readonly operators: readonly Operator[];
  /** The last few, newest last. */
  readonly ended: readonly EndedOperator[];
  /** Why each scheduler does nothing more now. */
  readonly refusals: Readonly<Partial<Record<Scheduler, SchedulerRefusal>>>;
  /** The numbers that it goes by, and PD's own. */
  readonly rules: PlacementRules;
  readonly standard: PlacementRules;
}
