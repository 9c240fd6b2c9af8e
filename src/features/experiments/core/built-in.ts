/** The built-in experiments. Links and lectures name them by id, so an id is never removed. */
import { SITE_LAYOUTS, type SiteLayout } from '#scenario';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { splitVoteProbability } from './formulas.ts';

export type BuiltInId = keyof typeof EXPERIMENT_WORDS.en.experiments.builtIn;

/** A figure from section 9.3 of the Raft paper or chapter 9 of the dissertation, in milliseconds. */
interface Published {
  readonly variant: string;
  readonly statistic: 'median' | 'mean' | 'longest';
  readonly value: number;
  readonly isLowerBound?: true;
}

export interface BuiltIn {
  readonly id: BuiltInId;
  readonly source: string;
  readonly isLogarithmic?: true;
  /** Every variant but the last, which is the control group, has a slow follower. */
  readonly hasSlowFollower?: true;
  /** Names the title that it gets when something else is compared. */
  readonly subject?: keyof typeof EXPERIMENT_WORDS.en.experiments.question;
  /** The following refer to the first measure. */
  readonly published?: readonly Published[];
  /** By variant: the median and the 90th percentile of Ongaro and Ousterhout's trials, in milliseconds. */
  readonly paperPercentiles?: readonly (readonly [median: number, p90: number])[];
  /** The predicted probability of a split vote, by variant. */
  readonly splitVotes?: readonly number[];
}

function figure16(runs: number, variants: readonly string[], longestWait: number): string {
  return `view: cluster
cluster:
  algorithm: paper
  heartbeatTick: 75
  # The LAN of Ongaro's simulator, chosen because it matches the paper's data.
  latency: 2ms
  jitter: 3ms
logs:
  1: 1 1; leader
  2: 1 1
  3: 1 1
  4: 1
  5: 1
runs: ${runs}
compare:
  ${variants.join('\n  ')}
steps:
  # Without their replies, the logs of nodes 4 and 5 stay too short to win.
  topology 4 -> 1 5 -> 1
  # The range is a multiple of every heartbeat interval.
  after 0ms to ${longestWait}ms: crash 1
  let start = time
  let before = term
  when leader within 10s: measure downtime = time - start
  measure terms = term - before`;
}

const ZH = EXPERIMENT_WORDS.zh.experiments;
const SPREADS = [0, 1, 5, 25, 50, 150].map((spread) => `"150–${150 + spread} ms": electionSpread ${spread}`);
const TIMEOUTS = [12, 25, 50, 100, 150].map((ms) => `"${ms}–${2 * ms} ms": electionTick ${ms}; heartbeatTick ${Math.floor(ms / 2)}`);
const LATENCIES = [5, 10, 20, 30];
const SPREAD = 100;
const SIZES = [3, 5, 7, 9];
const SIZE_LABELS = Object.fromEntries(SIZES.map((size) => [`${size} nodes`, ZH.nodes(`${size}`)]));

const SPLIT_VOTES = `cluster:
  algorithm: paper
  electionSpread: ${SPREAD}
  jitter: 0ms
runs: 1000
compare:
  ${LATENCIES.map((ms) => `"${ms} ms": latency ${ms}ms`).join('\n  ')}
steps:
  crash 5
  when leader: measure terms = term
  measure elected = time`;

const SIZE_VARIANTS = SIZES.map((size) => `"${size} nodes": voters ${size}`);

function commitLatency(variants: readonly string[], fault = ''): string {
  return `runs: 500
compare:
  ${variants.join('\n  ')}
steps:
  when agreed: wait${fault}
  after 0ms to $heartbeat: wait
  when established leader: let index = nodes[leader].last + 1
  let written = establishedTerm
  put x = 1 at leader
  let start = time
  when commit >= index: fail "${EXPERIMENT_WORDS.en.experiments.lostWrite}" if committedTerm(index) > written
  measure latency = time - start`;
}

const HEALTHY = EXPERIMENT_WORDS.en.experiments.healthyNodes(3);
const SLOW_FOLLOWER = commitLatency(
  [...SIZE_VARIANTS, `"${HEALTHY}": voters 3`],
  `\n  only ${SIZES.map((size) => `"${size} nodes"`).join(', ')}: link leader <-> follower latency 50ms`,
);

const { layouts: LAYOUTS } = EXPERIMENT_WORDS.en.experiments;
const LAYOUT_LABELS = Object.fromEntries(Object.entries(LAYOUTS).map(([layout, label]) => [label, ZH.layouts[layout as SiteLayout]]));
const LAYOUT_LATENCY = `cluster:
  # Ten times the longest round trip.
  electionTick: 2200
  heartbeatTick: 220
${commitLatency(
  Object.entries(SITE_LAYOUTS).map(
    ([layout, { sites, roundTrips }]) => `"${LAYOUTS[layout as SiteLayout]}": sites ${sites}; roundTrips ${roundTrips}`,
  ),
)}`;

const FAILURES = [0, 1, 2].map(EXPERIMENT_WORDS.en.experiments.failedNodes);
const WAN_ELECTIONS = `cluster:
  algorithm: paper
  electionTick: 300
  heartbeatTick: 150
  latency: 30ms
  jitter: 10ms
runs: 2000
compare:
  ${FAILURES.map((label) => `"${label}":`).join('\n  ')}
steps:
  only "${FAILURES[1]}", "${FAILURES[2]}": crash 5
  only "${FAILURES[2]}": crash 4
  when leader: measure elected = time
  measure terms = term`;

const PRE_VOTE = `runs: 300
compare:
  "PreVote off": preVote off
  "PreVote on": preVote on
steps:
  when agreed: let before = term
  partition follower | rest
  put x = 1 at leader
  after 500ms to 1000ms: heal-all
  # Waits until the leader steps down, if it does.
  unless no leader within 300ms: wait
  let start = time
  when leader: measure disruption = time - start
  measure increase = term - before`;

/** `labels`: the Chinese form of the variants' labels. */
function builtIn(id: BuiltInId, body: string, labels: Readonly<Record<string, string>> = {}): BuiltIn {
  const { title } = EXPERIMENT_WORDS.en.experiments.builtIn[id];
  const translations = Object.entries({ [title]: ZH.builtIn[id].title, ...labels });
  return { id, source: `scenario: ${title}\n${body}\nzh:\n${translations.map(([en, zh]) => `  "${en}": ${zh}\n`).join('')}` };
}

export const BUILT_IN: readonly BuiltIn[] = [
  {
    ...builtIn('figure-16-top', figure16(200, SPREADS, 75)),
    subject: 'crash',
    isLogarithmic: true,
    paperPercentiles: [
      [40_656, 84_062],
      [1_198, 3_132],
      [287, 606],
      [141, 291],
      [146, 193],
      [171, 244],
    ],
    published: [
      { variant: '150–150 ms', statistic: 'median', value: 10_000, isLowerBound: true },
      { variant: '150–155 ms', statistic: 'median', value: 287 },
      { variant: '150–200 ms', statistic: 'longest', value: 513 },
    ],
  },
  {
    ...builtIn('figure-16-bottom', figure16(1_000, TIMEOUTS, 300)),
    subject: 'crash',
    paperPercentiles: [
      [30, 52],
      [43, 73],
      [67, 96],
      [120, 165],
      [171, 244],
    ],
    published: [
      { variant: '12–24 ms', statistic: 'mean', value: 35 },
      { variant: '12–24 ms', statistic: 'longest', value: 152 },
    ],
  },
  {
    ...builtIn('split-votes', SPLIT_VOTES),
    subject: 'election',
    splitVotes: LATENCIES.map((ms) => splitVoteProbability(5, 4, ms / SPREAD)),
  },
  {
    ...builtIn('wan-elections', WAN_ELECTIONS, Object.fromEntries(FAILURES.map((label, count) => [label, ZH.failedNodes(count)]))),
    subject: 'election',
    published: [430, 470, 630].map((value, count) => ({ variant: FAILURES[count] ?? '', statistic: 'mean', value })),
  },
  { ...builtIn('commit-latency', commitLatency(SIZE_VARIANTS), SIZE_LABELS), subject: 'write' },
  { ...builtIn('slow-follower', SLOW_FOLLOWER, { ...SIZE_LABELS, [HEALTHY]: ZH.healthyNodes(3) }), hasSlowFollower: true },
  { ...builtIn('site-layouts', LAYOUT_LATENCY, LAYOUT_LABELS), subject: 'write', isLogarithmic: true },
  { ...builtIn('pre-vote', PRE_VOTE, { 'PreVote off': `PreVote ${ZH.off}`, 'PreVote on': `PreVote ${ZH.on}` }), subject: 'rejoin' },
];

export function builtInNamed(id: string | undefined): BuiltIn | undefined {
  return BUILT_IN.find((each) => each.id === id);
}
