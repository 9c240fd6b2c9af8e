/** English: placement (PD), and the heat map of writes. */
import type { NodeId } from '#raft';
import type { EndedOperator, Operator, OperatorReason, PlacementReach, Scheduler, SchedulerRefusal, StepName } from '#sim';

type Of<Union extends { readonly type: string }, Type extends Union['type']> = Extract<Union, { readonly type: Type }>;

/** At most one digit behind the point. */
const seconds = (micros: number): string => `${Math.round(micros / 100_000) / 10} s`;
const few = (value: number): string => `${Math.round(value * 10) / 10}`;

type Compared = Pick<Of<OperatorReason, 'leaders'>, 'from' | 'to' | 'high' | 'low'>;

const COMPARED = {
  leaders: ({ from, to, high, low }: Compared) => `Leaders on node ${from}: ${high}; on node ${to}: ${low}`,
  sizes: ({ from, to, high, low }: Compared) => `Keys on node ${from}: ${high}; on node ${to}: ${low}`,
};

const REASON: { readonly [Type in OperatorReason['type']]: (reason: Of<OperatorReason, Type>) => string } = {
  silent: ({ node, silent }) => `Node ${node} had not reported for ${seconds(silent)}.`,
  leaving: ({ node }) => `Node ${node} is being drained.`,
  'too-few': ({ members, wanted }) => `The region has ${members} voters and should have ${wanted}.`,
  'too-many': ({ members, wanted }) => `The region has ${members} voters and should have ${wanted}.`,
  'left-over': ({ node }) => (node === 0 ? 'The region was left in joint consensus.' : `A learner was left on node ${node}.`),
  leaders: (difference) => `${COMPARED.leaders(difference)}. The difference exceeds ${few(difference.tolerated)}.`,
  sizes: (difference) => `${COMPARED.sizes(difference)}. The difference exceeds ${few(difference.tolerated)}.`,
  zone: ({ node, other, zone }) => `Nodes ${node} and ${other} are both in zone ${zone}.`,
  'member-load': ({ from, to, high, low, mean }) =>
    `Writes per report to replicas on node ${from}: ${high}; on node ${to}: ${low}; mean: ${few(mean)}.`,
  load: ({ from, to, high, low, mean }) => `Writes per report on node ${from}: ${high}; on node ${to}: ${low}; mean: ${few(mean)}.`,
};

const REFUSAL: { readonly [Type in SchedulerRefusal['type']]: (refusal: Of<SchedulerRefusal, Type>) => string } = {
  nothing: () => 'Nothing to do.',
  'not-yet': ({ node, silent, after }) =>
    `Node ${node} has not reported for ${seconds(silent)}. Its replicas are replaced after ${seconds(after)}.`,
  'no-place': ({ region }) => `No other node is available for a replica of region ${region}.`,
  'no-leader': ({ region }) => `Region ${region} has no leader, so its membership cannot be changed.`,
  operators: ({ most }) => `${most === 1 ? 'One operator is' : `${most} operators are`} running, which is the limit.`,
  'per-node': ({ node, most }) => `Node ${node} has reached its rate limit of ${most} replica moves.`,
  tolerated: (difference) => `${COMPARED[difference.of](difference)}. A difference of up to ${few(difference.tolerated)} is tolerated.`,
  'no-region': ({ from, to }) => `Nodes ${from} and ${to} are unbalanced, but no region can move now.`,
  'not-hot-yet': ({ region, reports, after }) =>
    `Region ${region} had writes in ${reports} consecutive reports; it counts as hot after ${after}.`,
  'hot-alone': ({ region, node }) => `Region ${region} causes most of the load on node ${node}. Moving it would only move the hotspot.`,
};

export const PLACEMENT_EN = {
  title: 'Placement',
  means:
    'The placement driver (PD in TiKV) decides where replicas and leaders go. It sends operators to the region leaders, which carry them out.',
  reach: 'Placement',
  reaches: { on: 'running', slow: 'slow', cut: 'isolated', off: 'off' } satisfies Record<PlacementReach, string>,

  node: 'Node',
  zone: 'Zone',
  heard: 'Last report',
  now: 'now',
  ago: (micros: number): string => `${seconds(micros)} ago`,
  risk: 'Regions at risk',
  none: 'none',
  empty: 'Drain',
  emptyNode: (node: NodeId): string => `Drain node ${node}`,
  join: 'Add a node',

  operators: 'Operators',
  idle: 'No operators are running.',
  goal: ({ region, goal: { add, remove, lead } }: Operator): string => {
    if (lead !== undefined) return `r${region}: leader to node ${lead}`;
    if (add === undefined) return remove === undefined ? `r${region}: leave joint consensus` : `r${region}: remove node ${remove}`;
    return remove === undefined ? `r${region}: add node ${add}` : `r${region}: node ${remove} → node ${add}`;
  },
  because: (reason: OperatorReason): string => (REASON[reason.type] as (reason: OperatorReason) => string)(reason),
  steps: {
    learner: 'learner',
    snapshot: 'snapshot',
    promote: 'promote',
    transfer: 'transfer',
    votes: 'joint',
    joint: 'leave joint',
    remove: 'remove',
  } satisfies Record<StepName, string>,
  ended: 'Recently finished',
  outcome: {
    done: 'done',
    timeout: 'cancelled: a step timed out',
    changed: 'cancelled: the region changed',
    'node-down': 'cancelled: the node is not responding',
  } satisfies Record<EndedOperator['outcome'], string>,

  whyNot: 'What limits scheduling?',
  schedulers: {
    repair: 'Repair',
    'balance-leader': 'Balance leaders',
    'balance-region': 'Balance regions',
    'hot-region': 'Balance hot regions',
  } satisfies Record<Scheduler, string>,
  refusal: (refusal: SchedulerRefusal): string => (REFUSAL[refusal.type] as (refusal: SchedulerRefusal) => string)(refusal),

  numbers: 'Settings here and in PD',
  here: 'Here',
  pd: 'PD',
  long: (micros: number): string => (micros >= 60_000_000 ? `${micros / 60_000_000} min` : seconds(micros)),
  rules: {
    down: 'Downtime before replicas are replaced',
    repairs: 'Concurrent repairs',
    leaderMoves: 'Concurrent leader transfers',
    regionMoves: 'Concurrent region moves',
    leaders: 'Tolerated leader imbalance',
    regions: 'Tolerated imbalance, in average regions',
    perNode: 'Replicas added per node',
    hot: 'Reports before a region counts as hot',
  },
  each: (count: number, time: string): string => `${count} in ${time}`,

  heat: 'Writes by key and time',
  heatMeans: 'Rows are key ranges; columns are time. Darker cells have more writes.',
  noWrites: 'No writes yet.',
  cell: (region: number, writes: number, from: number, to: number): string =>
    `r${region}: ${writes} ${writes === 1 ? 'write' : 'writes'}, ${seconds(from)} to ${seconds(to)}`,
  first: 'first key',
};
