/** Programs with a changed rule, and how they are checked. */
import { RULE_CHANGES, type RuleChange } from '#scenario';
import { type ClusterSetup, DEFAULT_SETUP, type GivenLogs } from '#sim';
import type { CheckOptions } from '../check/check.ts';
import { edited } from '../edit-source.ts';
import { PINNED_RUNS } from './pinned-runs.ts';
import { PAPER_SOURCE, SNAPSHOT_SOURCE } from './source.ts';

export const PAPER_CLUSTER: ClusterSetup = { ...DEFAULT_SETUP, voters: 3, algorithm: 'paper' };

export function ruleChangeOf(id: string | null): RuleChange | undefined {
  return RULE_CHANGES.find((change) => change.id === id);
}

export function changedSource({ edits, snapshots }: RuleChange): string {
  return edited(snapshots ? SNAPSHOT_SOURCE : PAPER_SOURCE, ...edits);
}

/** A program without snapshots gets the whole log of a row that has one. */
export function paperCluster(logs?: GivenLogs, hasSnapshots = false): ClusterSetup {
  const given = hasSnapshots ? logs : logs?.map(({ snapshot: _, ...row }) => row);
  return { ...PAPER_CLUSTER, ...(hasSnapshots && { snapshots: true }), ...(given && { voters: given.length, given }) };
}

/**
 * The referee objects to every change, so only safety and progress are checked. With `given`, every run starts from those logs.
 * Otherwise a built-in question tries its pinned run first.
 */
export function changeCheckOptions(id: string, given?: GivenLogs, hasSnapshots = false): CheckOptions {
  const cluster = paperCluster(given, hasSnapshots);
  const pinned = given === undefined && Object.hasOwn(PINNED_RUNS, id) ? PINNED_RUNS[id] : undefined;
  const retry = pinned && { ...pinned, cluster: { ...cluster, ...pinned.cluster } };
  // A change to the program with snapshots most likely shows in their stage, so that comes before the long ones.
  return { hasReferee: false, cluster, retry, stages: hasSnapshots ? [1, 2, 6, 3, 4, 5] : undefined };
}
