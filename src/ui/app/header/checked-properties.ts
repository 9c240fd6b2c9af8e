import type { ClusterSetup, PropertyName } from '#sim';
import type { Catalogue } from '#view/text';

/** The safety properties in Figure 3 of the paper. */
export const PAPER_PROPERTIES: readonly PropertyName[] = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
];

/** The properties that `Monitors` checks for a Raft program: Figure 3, and the guarantees for clients that read through the log. */
const OF_PROGRAMS: readonly PropertyName[] = [...PAPER_PROPERTIES, 'exactly-once', 'same-table'];

/** Returns the properties that are checked in a cluster. The catalogue has a name for every property. */
export function checkedProperties({ screen }: Catalogue, { algorithm }: ClusterSetup): readonly PropertyName[] {
  return algorithm === undefined ? (Object.keys(screen.property) as PropertyName[]) : OF_PROGRAMS;
}
