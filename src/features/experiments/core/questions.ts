/** Writes and edits the text of an experiment, for users who choose from menus. */
import { EXPERIMENT_LIMITS, readExperiment, tidyLine, withAllRoundTrips, writeOptions } from '#scenario';
import { type ClusterSetup, type CommandType, hasSteadyClient, roundTripRange } from '#sim';
import type { ExperimentWords } from '../text/en.ts';
import { BUILT_IN } from './built-in.ts';
import type { Unit } from './value-list.ts';

export const QUESTIONS = ['election', 'crash', 'write', 'needless'] as const;
export type Question = (typeof QUESTIONS)[number];

/** A run that counts needless elections is many times longer than the others. */
const RUNS = { election: 400, crash: 400, write: 400, needless: 100 };

function stepsOf(question: Question, cluster: ClusterSetup, words: ExperimentWords): readonly string[] {
  // The crash or the write comes at any time between two heartbeats.
  const wait = 'after 0ms to $heartbeat: wait';
  switch (question) {
    case 'election':
      return ['when leader: measure elected = time', 'measure terms = term'];
    case 'crash':
      return [
        'when established: wait',
        wait,
        'when established leader: let before = establishedTerm',
        'crash leader',
        'let start = time',
        'when establishedTerm > before: measure downtime = time - start',
        'measure terms = establishedTerm - before',
      ];
    case 'write':
      return [
        'when agreed: wait',
        wait,
        'when established leader: let index = nodes[leader].last + 1',
        'let written = establishedTerm',
        // `commit` and `leader` refer to the first region, which has the lowest keys.
        `put ${cluster.regions.length > 0 ? '0' : 'x'} = 1 at leader`,
        'let start = time',
        `when commit >= index: fail "${words.lostWrite}" if committedTerm(index) > written`,
        'measure latency = time - start',
      ];
    case 'needless':
      return [
        // etcd servers and given logs start in a later term.
        'after 0.001ms: let first = term + 1',
        ...(hasSteadyClient(cluster) ? ['write-every 200ms'] : []),
        `after 10s: fail "${words.noElection}" if term < first`,
        'measure elections = term - first',
      ];
  }
}

/** The cluster keeps its options, but starts by itself with empty logs and random timeouts. It must not run a user's program. */
export function questionSource(question: Question, setup: ClusterSetup, words: ExperimentWords): string {
  // No step takes a snapshot, and with this option some variants would be refused.
  const { snapshots: _snapshots, ...withoutSnapshots } = setup;
  const cluster = setup.snapshotEvery === 0 ? withoutSnapshots : setup;
  // Presets and links turn ticksWaitForDisk off only to keep their stored runs. A retry would be a second entry.
  const options = writeOptions({ ...cluster, firstTimeouts: [], manualStart: false, ticksWaitForDisk: true, clientRetries: 0 }, false);
  const lines = [...section('cluster', options), `runs: ${RUNS[question]}`, ...section('steps', stepsOf(question, cluster, words))];
  return `scenario: ${words.question[question]}\n${lines.join('\n')}\n`;
}

function section(key: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [`${key}:`, ...lines.map((line) => `  ${line}`)];
}

/** Replaces a top-level key with its section, or adds it before the steps. All other lines stay as they are. */
function withKey(source: string, key: string, replacement: readonly string[]): string {
  const lines = source.replace(/^\ufeff/, '').split(/\r\n|\r|\n/);
  const tidy = lines.map(tidyLine);
  const margin = Math.min(...tidy.filter((line) => /^\s*steps\s*:/.test(line)).map((line) => line.search(/\S/)));
  const keys = tidy.map((line) => (line.search(/\S/) <= margin ? /^\s*(\w+|```|---)/.exec(line)?.[1] : undefined));
  const found = keys.indexOf(key);
  const next = keys.findIndex((each, index) => index > found && each !== undefined);
  const end = tidy.slice(0, next < 0 ? undefined : next).findLastIndex((line) => line.trim() !== '') + 1;
  const indented = replacement.map((line) => ' '.repeat(margin) + line);
  return (found < 0 ? lines.toSpliced(keys.indexOf('steps'), 0, ...indented) : lines.toSpliced(found, end - found, ...indented)).join('\n');
}

/** `source` must be a valid experiment. */
export function withRunsLine(source: string, runs: number): string {
  return withKey(source, 'runs', [`runs: ${runs}`]);
}

/** The options that the menu offers, with the values that it suggests. Switches have none. */
export const COMPARABLE = {
  electionTick: '50, 100, 150, 300',
  electionSpread: '10, 50, 150',
  heartbeatTick: '10, 50, 100',
  voters: '3, 5, 7, 9',
  latency: '1, 10, 30',
  roundTrips: '2, 10, 30',
  loss: '0, 5, 20',
  flushLatency: '1, 10, 30',
  preVote: '',
  checkQuorum: '',
  algorithm: '',
} as const;
export type Comparable = keyof typeof COMPARABLE;

export function comparableIn({ algorithm, given, etcd, regions, sites }: ClusterSetup): readonly Comparable[] {
  const lacking = [
    ...(algorithm === undefined ? [] : ['flushLatency', 'preVote', 'checkQuorum']),
    ...(given !== undefined || regions.length > 0 ? ['voters', 'algorithm'] : []),
    ...(etcd ? ['algorithm'] : []),
    ...(sites === undefined ? ['roundTrips'] : ['voters', 'latency']),
  ];
  return (Object.keys(COMPARABLE) as Comparable[]).filter((option) => !lacking.includes(option));
}

export function unitOf(option: Comparable): Unit {
  return option === 'voters' ? 'count' : option === 'loss' ? 'percent' : 'ms';
}

/** Returns the value of a numeric option in the unit of the menu. */
export function valueIn(cluster: ClusterSetup, option: Comparable): number {
  if (option === 'roundTrips') return cluster.roundTrips === undefined ? 0 : roundTripRange(cluster.roundTrips)[1] / 1_000;
  const value = Number(cluster[option] ?? cluster.electionTick);
  if (option === 'voters' || option === 'loss') return option === 'loss' ? value / 10 : value;
  return (option === 'latency' || option === 'flushLatency' ? value : value * cluster.tick) / 1_000;
}

/** Explains why a value of the menu is impossible. The errors of a file would speak of ticks and per mille, which the menu does not use. */
export function valueProblem(option: Comparable, value: number, cluster: ClusterSetup, words: ExperimentWords): string | undefined {
  if (option === 'loss') return value > 100 || Number(value.toFixed(1)) !== value ? words.badLoss(value) : undefined;
  if (option !== 'electionTick' && option !== 'electionSpread' && option !== 'heartbeatTick') return undefined;
  const ticks = Math.round(value * 1_000) / cluster.tick;
  const leastTicks = option === 'electionTick' ? 2 : 1;
  if (ticks < leastTicks) return words.tooShort(value, (leastTicks * cluster.tick) / 1_000);
  if (!Number.isInteger(ticks)) return words.betweenTicks(value, cluster.tick / 1_000);
  const isTooSlow = option === 'heartbeatTick' && ticks >= cluster.electionTick;
  return isTooSlow ? words.slowHeartbeat(value, valueIn(cluster, 'electionTick')) : undefined;
}

/** `value` is in milliseconds for a time, and in percent for `loss`. */
function variantLine(option: Comparable, value: number, cluster: ClusterSetup, words: ExperimentWords): string {
  const { tick, electionTick, heartbeatTick, electionSpread } = cluster;
  const ticks = Math.round(value * 1_000) / tick;
  const range = (from: number, spread: number): string => `"${(from * tick) / 1_000}–${((from + spread) * tick) / 1_000} ms"`;
  switch (option) {
    case 'electionTick': {
      const heartbeat = Math.max(1, Math.floor((ticks * heartbeatTick) / electionTick));
      return `${range(ticks, electionSpread ?? ticks)}: electionTick ${ticks}; heartbeatTick ${heartbeat}`;
    }
    case 'electionSpread':
      return `${range(electionTick, ticks)}: electionSpread ${ticks}`;
    case 'heartbeatTick':
      return `"${value} ms": heartbeatTick ${ticks}`;
    case 'voters':
      return `"${words.nodes(`${value}`)}": voters ${value}`;
    case 'roundTrips':
      return `"${value} ms": roundTrips ${withAllRoundTrips(cluster, value * 1_000)}`;
    case 'loss':
      return `"${value}%": loss ${Math.round(value * 1_000) / 100}`;
    default:
      return `"${value} ms": ${option} ${value}ms`;
  }
}

/** Returns true if a line of a file depends on the variant's label or parameters. */
export function isVariantStep(line: string): boolean {
  return /^\s*(?:- +)?only\s+"|\$(?!heartbeat\b)/.test(tidyLine(line));
}

/** Removes the variants, and keeps the steps of the first. A built-in title that names the comparison is replaced. */
export function withoutComparison(source: string, words: ExperimentWords): string {
  const read = readExperiment(source);
  if (!read.ok) return source;
  const lines = source.split(/\r\n|\r|\n/).flatMap((line, index) => {
    const stepAt = ({ steps }: Partial<typeof read.file>): string | undefined => steps?.find((step) => step.line === index + 1)?.text;
    if (!isVariantStep(line) || !read.file.experiment.variants.some(stepAt)) return [line];
    const text = stepAt(read.file);
    return text === undefined ? [] : [line.slice(0, line.search(/\S/)) + text];
  });
  const plain = withKey(lines.join('\n'), 'compare', []);
  const subject = BUILT_IN.find((each) => each.source.startsWith(`scenario: ${read.file.title}\n`))?.subject;
  return subject === undefined ? plain : withKey(plain, 'scenario', [`scenario: ${words.question[subject]}`]);
}

/** Replaces the variants of a valid experiment. `cluster` is its cluster without any variant. The result may be invalid. */
export function withComparison(
  source: string,
  cluster: ClusterSetup,
  option: Comparable,
  values: readonly number[],
  words: ExperimentWords,
): string {
  const switched =
    option === 'algorithm'
      ? ['"etcd": algorithm etcd', `"${words.paper}": algorithm paper`]
      : (['off', 'on'] as const).map((state) => `"${words.option[option]} ${words[state]}": ${option} ${state}`);
  const lines = COMPARABLE[option] === '' ? switched : values.map((value) => variantLine(option, value, cluster, words));
  return withKey(withoutComparison(source, words), 'compare', section('compare', lines));
}

/** Asks the question that is closest to a run's commands. One variant is the cluster as it is, and the other has `options`. */
export function comparisonSource({ cluster, options, titles, commands }: ComparedOptions, words: ExperimentWords): string {
  const has = (...types: readonly CommandType[]): boolean => commands.some(({ type }) => types.includes(type));
  const asked = { crash: has('crash', 'pause', 'partition'), write: has('request'), needless: has('write-every') };
  const question = (['crash', 'write', 'needless'] as const).find((each) => asked[each]) ?? 'election';
  const [first, second] = titles.map((title) => JSON.stringify(title.slice(0, EXPERIMENT_LIMITS.label)));
  const labels = first === second ? ['"1"', '"2"'] : [first, second];
  return withKey(questionSource(question, cluster, words), 'compare', section('compare', [`${labels[0]}:`, `${labels[1]}: ${options}`]));
}

interface ComparedOptions {
  readonly cluster: ClusterSetup;
  readonly options: string;
  readonly titles: readonly string[];
  readonly commands: readonly { readonly type: CommandType }[];
}
