import type { ClusterSetup, PropertyName } from '#sim';
import type { FirstPageCatalogue } from '#view/text';

/** What `Monitors` checks of a Raft program: Figure 3, and the promises to clients whose reads go through the log. */
const OF_PROGRAMS: readonly PropertyName[] = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
  'exactly-once',
  'same-table',
];

/** Returns the properties that are checked in a cluster. The catalogue has a name for every property. */
export function checkedProperties({ screen }: FirstPageCatalogue, { algorithm }: ClusterSetup): readonly PropertyName[] {
  return algorithm === undefined ? (Object.keys(screen.property) as PropertyName[]) : OF_PROGRAMS;
}
