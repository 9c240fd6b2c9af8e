/** The Raft rules and the region rules together: what a Multi-Raft machine consults, and what the rulebook lists. */
import { REGION_RULES, type RegionRules } from './region-rules.ts';
import { RULES, type Rules } from './rules.ts';

export type AllRules = Rules & RegionRules;

export type RuleName = keyof AllRules;

export const ALL_RULES: AllRules = { ...RULES, ...REGION_RULES };
