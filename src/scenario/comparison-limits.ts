/** The runs that cannot be shown beside another. */
import type { ClusterSetup } from '#sim';
import type { Act } from './scenario.ts';

const MAX_COMPARED_NODES = 9;

type ComparisonLimit = 'many-nodes' | 'etcd' | 'regions' | 'recorded' | 'program';

/** Returns undefined if the run can be compared. */
export function comparisonLimit(cluster: ClusterSetup, acts: readonly Act[] = []): ComparisonLimit | undefined {
  const { voters, learners, etcd, regions, logs, code } = cluster;
  if (logs !== undefined || code?.recording !== undefined) return 'recorded';
  if (code !== undefined) return 'program';
  if (etcd) return 'etcd';
  if (regions.length > 0) return 'regions';
  const added = acts.filter(({ command }) => command.type === 'add-machine').length;
  return voters + learners + added > MAX_COMPARED_NODES ? 'many-nodes' : undefined;
}
