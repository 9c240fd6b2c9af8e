/** The kinds of decision in each homework item. Assignments have these names and orders, so neither changes. */
import { DECISION_KINDS, type DecisionKind } from './decision.ts';
import { PITFALL_KINDS } from './drills.ts';

/** The six chapters have the same decisions as the three roles. */
export const HOMEWORK_KINDS = {
  ...DECISION_KINDS,
  pitfalls: PITFALL_KINDS,
  elections: ['timeout', 'grant', 'deny-voted', 'deny-old-term', 'win'],
  replication: ['append', 'follow-commit', 'reject-old-term', 'step-down'],
  repair: ['reject-missing', 'reject-other-term', 'conflict', 'keep-heartbeat', 'keep-late', 'lower-next'],
  restriction: ['deny-behind', 'deny-longer', 'grant-shorter'],
  'commit-rule': ['commit', 'wait-for-own-term'],
  persistence: ['restart'],
} satisfies Record<string, readonly DecisionKind[]>;
