/**
 * What strangers' links can cost: runs by chance and of ours, with options at the ends of their ranges, by count and by the clock.
 * `npm run bench -- --links 100000` measures this alone, and names the links that break a bound.
 */

import { fetchProgram } from '#programs';
import { Random } from '#raft';
import { decodeLink, encodeLink, PRESETS, presetScenario, type Scenario } from '#scenario';
import { type ClusterSetup, type Command, HEARTBEAT_WAYS, LIMITS, LocalRun } from '#sim';
import { randomScenario } from '#testkit/scenario/sample/random';
import { type Context, type Figure, figure } from './benchmark.ts';

export interface LinkCost {
  /** Of one event, the most: messages and links looked at, bytes that its frame keeps, milliseconds of processor time. */
  readonly touched: number;
  readonly kept: number;
  readonly millis: number;
}

export interface LinksCost extends LinkCost {
  /** Links that a reader took for runs; the others ended in a sentence. */
  readonly opened: number;
  /** Those with an event beyond a bound, or that cannot be played to the end: a line each. */
  readonly beyond: readonly string[];
}

/** Events of each run. */
const EVENTS = 60;

const WAYS = LIMITS.machines * (LIMITS.machines - 1);
/** One event may look at each message twice and at each link once, and keep a list of each with what is new in it. */
export const BOUNDS: LinkCost = { touched: 2 * LIMITS.flights + WAYS, kept: 2 ** 21, millis: 100 };
const AGAIN = 5;
const WITH_PROGRAMS = { program: await fetchProgram() };

/** `seed`: of the first link. */
export async function measureLinks(links: number, seed = 1): Promise<LinksCost> {
  let most: LinkCost = { touched: 0, kept: 0, millis: 0 };
  let opened = 0;
  const beyond: string[] = [];
  for (let number = seed; number < seed + links; number++) {
    const link = await linkOf(number);
    const read = decodeLink(link, (id, presetSeed) => presetScenario(id, presetSeed, WITH_PROGRAMS));
    if (!read.ok) continue;
    opened += 1;
    try {
      const cost = await leastOf(read.value.scenario);
      most = theMost(most, cost);
      const isBeyond = cost.touched > BOUNDS.touched || cost.kept > BOUNDS.kept || cost.millis > BOUNDS.millis;
      if (isBeyond) beyond.push(`${number}: ${JSON.stringify(cost)} ${link}`);
    } catch (error) {
      beyond.push(`${number}: ${error} ${link}`);
    }
  }
  return { ...most, opened, beyond };
}

/** What is slow is played again: only what is slow each time counts. */
async function leastOf(scenario: Scenario): Promise<LinkCost> {
  let cost = costOf(scenario);
  for (let times = 1; times < AGAIN && cost.millis > BOUNDS.millis / 2; times++) {
    cost = { ...cost, millis: Math.min(cost.millis, costOf(scenario).millis) };
  }
  return cost;
}

/** Of each event by itself: acts come in turn with what the run does. */
function costOf({ cluster, seed, acts }: Scenario): LinkCost {
  const world = new LocalRun(cluster, seed, WITH_PROGRAMS);
  let most: LinkCost = { touched: 0, kept: 0, millis: 0 };
  for (let event = 0; event < EVENTS && world.limitReached() === undefined; event++) {
    const { touched, kept } = world.cost;
    const began = process.cpuUsage();
    const act = event % 2 === 1 ? acts[event >> 1] : undefined;
    if (act !== undefined) world.act(act.command);
    else if (world.step() === undefined) break;
    const { user, system } = process.cpuUsage(began);
    const millis = (user + system) / 1_000;
    most = theMost(most, { touched: world.cost.touched - touched, kept: world.cost.kept - kept, millis });
  }
  return most;
}

function theMost(a: LinkCost, b: LinkCost): LinkCost {
  return { touched: Math.max(a.touched, b.touched), kept: Math.max(a.kept, b.kept), millis: Math.max(a.millis, b.millis) };
}

/** In turn runs by chance, some of them of many groups on shared nodes, and runs of ours; each with a cluster at its ends. */
function linkOf(seed: number): Promise<string> {
  const chance = new Random(seed, 0x11e);
  const preset = seed % 3 === 0 ? PRESETS[chance.below(PRESETS.length)] : undefined;
  const scenario = (preset && presetScenario(preset.id, undefined, WITH_PROGRAMS)) ?? randomScenario(seed);
  const ends = atItsEnds(scenario.cluster, chance);
  const cluster = seed % 6 === 1 ? onRegions(ends, chance) : ends;
  const acts = scenario.acts.map((act) => (chance.below(5) === 0 ? { ...act, command: rareCommand(chance, cluster) } : act));
  return encodeLink({ scenario: { ...scenario, cluster, acts }, step: undefined }, () => undefined);
}

/** What chance puts in the place of an option, one time in five. */
const ENDS: Partial<{ readonly [Name in keyof ClusterSetup]: readonly ClusterSetup[Name][] }> = {
  tick: [100, 1_000_000],
  heartbeatTick: [1],
  ticksWaitForDisk: [true],
  maxSizePerMsg: [0, 16_777_216],
  maxInflightMsgs: [1, 4_096],
  maxUncommittedSize: [0, 1],
  compactionPause: [1_000_000],
  segmentBytes: [512, 67_108_864],
  latency: [0, LIMITS.micros],
  jitter: [0, LIMITS.micros],
  bandwidth: [1, 1_000],
  snapshotBytes: [1_000_000_000],
  oneConnection: [true],
  reportsUnreachable: [true],
  duplicate: [LIMITS.perMille],
  loss: [LIMITS.perMille],
  flushLatency: [0, LIMITS.micros],
  applyLatency: [0, LIMITS.micros],
  callTimeout: [1_000, LIMITS.micros],
  clientRetries: [100],
};

/** One run in fifty has as many machines as there may be; the others are small. */
function atItsEnds(cluster: ClusterSetup, chance: Random): ClusterSetup {
  const ends = Object.entries(ENDS).flatMap(([name, values]) =>
    chance.below(5) === 0 ? [[name, values[chance.below(values.length)]]] : [],
  );
  const voters = chance.below(50) === 0 && cluster.regions.length === 0 ? LIMITS.machines - cluster.learners : cluster.voters;
  return { ...cluster, ...Object.fromEntries(ends), voters };
}

/** As many groups as there may be, or some, each on nodes by chance. */
function onRegions(cluster: ClusterSetup, chance: Random): ClusterSetup {
  const flag = () => chance.below(2) === 0;
  const voters = Math.max(2, cluster.voters);
  const count = chance.below(10) === 0 ? LIMITS.regions : 1 + chance.below(6);
  const nodes = Array.from({ length: voters }, (_, i) => i + 1);
  const regions = Array.from({ length: count }, (_, i) => {
    const on = nodes.filter(flag);
    return { from: i === 0 ? '' : `k${String(i).padStart(2, '0')}`, on: on.length > 0 ? on : nodes };
  });
  const epochs = flag();
  const heartbeats = HEARTBEAT_WAYS[chance.below(HEARTBEAT_WAYS.length)] ?? 'alone';
  const own = epochs ? { hibernate: flag(), placement: flag(), regionKeys: chance.below(3), leaderMissing: chance.below(2) * 1_000 } : {};
  return { ...cluster, voters, learners: 0, regions, epochs, heartbeats, ...own };
}

/** What runs by chance do not do. */
function rareCommand(chance: Random, { voters, placement }: ClusterSetup): Command {
  const node = 1 + chance.below(voters);
  const key = `k${chance.below(100)}`;
  const commands: readonly Command[] = [
    { type: 'split', node, key },
    { type: 'heartbeats', way: HEARTBEAT_WAYS[chance.below(HEARTBEAT_WAYS.length)] ?? 'alone' },
    { type: 'tick-period', node, perMille: chance.below(2) === 0 ? 500 : 2_000 },
    { type: 'filter-all', drop: ['MsgApp'], hold: ['MsgHeartbeat'] },
    { type: 'filter-all', drop: [], hold: [] },
    { type: 'lying-disk', node, on: true },
    { type: 'stale-disk', node, records: chance.below(20) },
    { type: 'disk-capacity', node, bytes: 0 },
    { type: 'add-machine' },
    ...(placement ? [{ type: 'placement', leaving: [node] } as const] : []),
  ];
  return commands[chance.below(commands.length)] as Command;
}

export async function benchmark({ isSmoke, links, firstLink }: Context): Promise<readonly Figure[]> {
  const { opened, beyond, millis, touched, kept } = await measureLinks(isSmoke ? 6 : links, firstLink);
  for (const link of beyond) console.log(`  beyond a bound: ${link}`);
  return [
    figure('links that open', opened),
    { ...figure('links that fail or break a bound', beyond.length), isFailure: beyond.length > 0 },
    figure('slowest event: CPU time', millis, 'ms'),
    figure('most messages and links that one event touches', touched),
    figure('largest frame', kept / 1_024, 'KiB'),
  ];
}
