/** Programs with a changed rule, and how they are checked. */
import { RULE_CHANGES, type RuleChange } from '#scenario';
import { type ClusterSetup, DEFAULT_SETUP, type GivenLogs } from '#sim';
import type { CheckOptions } from '../check/check.ts';
import { PINNED_RUNS } from './pinned-runs.ts';
import { PAPER_SOURCE } from './source.ts';

export const PAPER_CLUSTER: ClusterSetup = { ...DEFAULT_SETUP, voters: 3, algorithm: 'paper' };

export function ruleChangeOf(id: string | null): RuleChange | undefined {
  return RULE_CHANGES.find((change) => change.id === id);
}

export function changedSource({ edits }: RuleChange): string {
  return edits.reduce((source, [old, replacement]) => source.replace(old, () => replacement), PAPER_SOURCE);
}

export function paperCluster(given?: GivenLogs): ClusterSetup {
  return given === undefined ? PAPER_CLUSTER : { ...PAPER_CLUSTER, voters: given.length, given };
}

/**
 * The referee objects to every change, so only safety and progress are checked. With `given`, every run starts from those logs.
 * Otherwise a built-in question tries its pinned run first.
 */
export function changeCheckOptions(id: string, given?: GivenLogs): CheckOptions {
  if (given !== undefined) return { hasReferee: false, cluster: paperCluster(given) };
  const pinned = Object.hasOwn(PINNED_RUNS, id) ? PINNED_RUNS[id] : undefined;
  return { hasReferee: false, cluster: PAPER_CLUSTER, retry: pinned && { ...pinned, cluster: { ...PAPER_CLUSTER, ...pinned.cluster } } };
}
