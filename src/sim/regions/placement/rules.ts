/** The placement driver's parameters. There are PD's own values, and scaled ones for the lab, whose runs have few regions and are short. */
import type { VirtualTime } from '../../command.ts';
import type { ClusterSetup } from '../../setup.ts';

/** All times are in microseconds. */
export interface PlacementRules {
  /** The time between two reports of a node. */
  readonly report: VirtualTime;
  /** A node that has been silent for this long gets no new replicas or leaders. */
  readonly disconnected: VirtualTime;
  /** A node that has been silent for this long has its replicas replaced. */
  readonly down: VirtualTime;
  /** The time after which a step is requested again, if no report has shown it to be done. */
  readonly repeat: VirtualTime;
  /** An operator is cancelled if one of its steps takes longer than this. */
  readonly step: VirtualTime;
  /** The same limit for a step that waits for a snapshot. */
  readonly snapshotStep: VirtualTime;
  /** The number of voters that a region should have. */
  readonly members: number;
  /** The maximum number of operators that each scheduler may have at once. */
  readonly most: Readonly<Record<Scheduler, number>>;
  /** The number of replicas that a node may gain in the time `within`. It may also lose that many. */
  readonly perNode: number;
  readonly within: VirtualTime;
  /** A leader is moved only if two nodes' numbers of leaders differ by more than twice this value. */
  readonly leaderTolerance: number;
  /** The corresponding tolerance for the total size of a node's replicas, in regions of average size. */
  readonly regionTolerance: number;
  /** The tolerance for sizes is at least this fraction of the largest number of regions on one node. */
  readonly regionShare: number;
  /** A region is hot if a report has at least this many writes. */
  readonly hotWrites: number;
  /** The number of consecutive reports in which a region must be hot before it is moved. */
  readonly hotReports: number;
  /** True if the replicas of a hot region may be moved, and not only its leadership. */
  readonly hotMembers: boolean;
  /** A node is busy if its load is above the mean times this ratio, and idle if it is below the mean divided by it. */
  readonly hotRatio: number;
  /**
   * The zone of each node, with node i at index i - 1. The nodes of a zone may fail together (PD's `location-labels`, with a single label).
   * A node whose zone is 0 or missing never counts as being in a different zone than another node.
   */
  readonly zones: readonly number[];
}

/** The schedulers that propose operators, in the order in which they run. */
export const SCHEDULERS = ['repair', 'balance-leader', 'balance-region', 'hot-region'] as const;
export type Scheduler = (typeof SCHEDULERS)[number];

const SECOND = 1_000_000;
const MINUTE = 60 * SECOND;

/** PD's defaults (`pkg/schedule/config`, `pkg/schedule/schedulers`). */
export const PD_RULES: PlacementRules = {
  report: 10 * SECOND,
  disconnected: 20 * SECOND,
  down: 30 * MINUTE,
  repeat: 5 * SECOND,
  step: MINUTE,
  snapshotStep: 10 * MINUTE,
  members: 3,
  most: { repair: 64, 'balance-leader': 4, 'balance-region': 2_048, 'hot-region': 4 },
  perNode: 15,
  within: MINUTE,
  leaderTolerance: 5,
  regionTolerance: 1,
  regionShare: 0.005,
  hotWrites: 3_200,
  hotReports: 3,
  hotMembers: true,
  hotRatio: 1.05,
  zones: [],
};

/** Returns the lab's parameters. Their times are scaled to the cluster's timeouts, and their limits suit a small number of regions. */
export function labRules({
  tick,
  electionTick,
  heartbeatTick,
  hotMembers,
  zones,
}: Pick<ClusterSetup, 'tick' | 'electionTick' | 'heartbeatTick' | 'hotMembers' | 'zones'>): PlacementRules {
  const timeout = tick * electionTick;
  return {
    ...PD_RULES,
    report: tick * heartbeatTick,
    disconnected: 2 * timeout,
    down: 6 * timeout,
    repeat: timeout,
    step: 10 * timeout,
    snapshotStep: 20 * timeout,
    most: { repair: 2, 'balance-leader': 1, 'balance-region': 1, 'hot-region': 1 },
    perNode: 3,
    within: 2 * timeout,
    leaderTolerance: 1,
    hotWrites: 2,
    hotMembers,
    zones,
  };
}
