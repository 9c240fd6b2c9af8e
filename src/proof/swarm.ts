/**
 * Draws the cluster and the kinds of faults for a chaos run. As in swarm testing, each run omits about half of the kinds, so that the
 * others meet more often. Every number is an integer that is derived from the seed.
 */
import type { BreakId, Random } from '#raft';
import type { ClusterSetup } from '#sim';
import { DEFAULT_SETUP } from '#sim';

/**
 * The ways to place faults. `swarm` spreads them over all nodes, and `leader` aims most of them at the leader. `delays` changes only the
 * latency when it disturbs a link. `moments` strikes right after an event such as an election, a vote or a commit. `museum` holds copies of
 * messages, and delivers them much later.
 */
export const STRATEGIES = ['swarm', 'leader', 'delays', 'moments', 'museum'] as const;
export type Strategy = (typeof STRATEGIES)[number];

const FAULT_KINDS = [
  'crash',
  'pause',
  'partition',
  'one-way',
  'links',
  'museum',
  'campaign',
  'transfer',
  'members',
  'snapshot',
  'flush',
  'disk',
  'transport',
] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

/**
 * Further kinds of faults, each of which is enabled in one run in four. They have their own random stream, so a seed that enables none of
 * them keeps the run that tests have pinned for it.
 */
const EXTRA_FAULTS = ['clocks', 'filters'] as const;
export type ExtraFault = (typeof EXTRA_FAULTS)[number];

/** Clients that append and read, and always retry. With `local-reads`, half of their reads are local. */
export type Workload = 'appends' | 'local-reads';

export interface Swarm {
  readonly cluster: ClusterSetup;
  readonly strategy: Strategy;
  /** The kinds of faults that may occur in this run. */
  readonly faultKinds: readonly FaultKind[];
  readonly extraFaults: readonly ExtraFault[];
  /** The average number of events from one fault or recovery to the next. */
  readonly eventsPerFault: number;
  /** The average number of events between two client requests. */
  readonly eventsPerRequest: number;
  /** The number of nodes whose disks may be damaged or lost. It is a minority, so that the cluster can still recover. */
  readonly disks: number;
  /** The operations of the clients. By default they put, get, delete, and compare and swap. */
  readonly workload?: Workload | undefined;
}

export function drawSwarm(random: Random, extraRandom: Random, strategy: Strategy, brokenRules: readonly BreakId[]): Swarm {
  const drawn = drawCluster(random, brokenRules);
  const some = FAULT_KINDS.filter(() => random.below(2) === 0);
  const isTimed = strategy === 'moments' || strategy === 'museum';
  const cluster = isTimed && random.below(4) > 0 ? withReliableNetwork(drawn) : drawn;
  return {
    cluster,
    strategy,
    faultKinds: some.length > 0 ? some : ['crash'],
    extraFaults: EXTRA_FAULTS.filter(() => extraRandom.below(4) === 0),
    eventsPerFault: pick(random, isTimed ? [25, 50, 100] : [6, 12, 25, 50]),
    eventsPerRequest: pick(random, [6, 15, 40]),
    disks: (cluster.voters - 1) >>> 1,
  };
}

/** Returns a cluster of three or five voters on a reliable network, so that the strategy's timed faults decide what happens. */
function withReliableNetwork(cluster: ClusterSetup): ClusterSetup {
  const voters = cluster.voters < 4 ? 3 : 5;
  return { ...cluster, voters, latency: Math.min(cluster.latency, 8_000), jitter: Math.min(cluster.jitter, 6_000), loss: 0, duplicate: 0 };
}

function drawCluster(random: Random, brokenRules: readonly BreakId[]): ClusterSetup {
  const flag = () => random.below(2) === 0;
  const seldom = (value: number) => (random.below(3) === 0 ? value : 0);
  const checkQuorum = flag();
  // The core rejects lease-based reads without CheckQuorum. M23 breaks that rule, so its runs need exactly this combination.
  const mayLease = checkQuorum || brokenRules.includes('M23');
  return {
    ...DEFAULT_SETUP,
    voters: pick(random, [1, 2, 3, 3, 3, 4, 5, 5]),
    learners: seldom(1),
    preVote: flag(),
    checkQuorum: brokenRules.includes('M23') ? false : checkQuorum,
    leaseReads: brokenRules.includes('M23') || (mayLease && random.below(8) === 0),
    asyncStorageWrites: flag(),
    maxSizePerMsg: pick(random, [0, 64, 1_024]),
    maxInflightMsgs: pick(random, [1, 2, 8, 256]),
    disableProposalForwarding: random.below(4) === 0,
    stepDownOnRemoval: flag(),
    snapshotEvery: pick(random, [0, 0, 1, 4, 12]),
    catchUpEntries: pick(random, [0, 1, 5]),
    segmentBytes: pick(random, [512, 4_096, 65_536]),
    latency: pick(random, [1_000, 8_000, 30_000]),
    jitter: pick(random, [0, 6_000, 60_000]),
    reorder: flag(),
    loss: seldom(pick(random, [20, 100, 300])),
    duplicate: seldom(pick(random, [20, 200])),
    flushLatency: pick(random, [0, 1_500, 20_000]),
    flushJitter: pick(random, [0, 5_000]),
    applyLatency: pick(random, [0, 500, 20_000]),
    clientRetries: pick(random, [0, 0, 3]),
    callTimeout: pick(random, [100_000, 1_000_000]),
    brokenRules,
  };
}

export function pick<T>(random: Random, choices: readonly T[]): T {
  return choices[random.below(choices.length)] as T;
}
