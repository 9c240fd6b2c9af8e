/**
 * Regions that split and move in bad weather, for so many events; every run has other options, by its seed. Names the seeds that break something, and
 * says last what was met how often, as JSON:
 *
 *     npm run regions-chaos -- [events] [seed] [step] [broken rule…]
 */
import { BREAK_IDS } from '#raft';
import { type ClusterSetup, type Frame, HEARTBEAT_WAYS } from '#sim';
import { inWeather } from '#testkit/sim/regions/weather';

const ACTS = 120;
const args = process.argv.slice(2);
const brokenRules = BREAK_IDS.filter((id) => args.includes(id));
const [wanted = 1_000_000, first = 1, step = 1] = args.map(Number).filter((each) => !Number.isNaN(each));

/** Regions with epochs alone, then with one thing more and another. */
const OPTIONS: readonly Partial<ClusterSetup>[] = [
  {},
  { hibernate: true },
  { hibernate: true, liveness: true },
  { placement: true },
  { leaderMissing: 2_000_000 },
  { placement: true, hotMembers: true, zones: [1, 1, 2, 2, 3], hibernate: true, leaderMissing: 2_000_000 },
  { flushLatency: 15_000 },
];

function optionsOf(seed: number): Partial<ClusterSetup> {
  return { brokenRules, ...OPTIONS[seed % OPTIONS.length], heartbeats: HEARTBEAT_WAYS[seed % HEARTBEAT_WAYS.length] ?? 'bundled' };
}

const met: Record<string, number> = {};
const known = new WeakSet<object>();

function note(name: string): void {
  met[name] = (met[name] ?? 0) + 1;
}

function look({ number, regions = [], placement }: Frame): void {
  for (const own of regions) if (own.number === number) for (const { type } of own.facts) note(type);
  for (const ended of placement?.ended ?? []) {
    if (known.has(ended)) continue;
    known.add(ended);
    note(`${ended.operator.by}: ${ended.outcome}`);
  }
}

let [events, runs, failures] = [0, 0, 0];
for (let seed = first; events < wanted; seed += step) {
  const { run, broken } = inWeather(seed, ACTS, optionsOf(seed), look);
  runs += 1;
  events += run.head.number;
  if (broken === undefined) continue;
  failures += 1;
  console.log(`seed ${seed}: ${broken}`);
}
console.log(JSON.stringify({ runs, events, failures, met }));
process.exitCode = failures === 0 ? 0 : 1;
