/** `npm run regions-chaos`: regions that split and move under random faults. The seed of a run also chooses its options. */
import { BREAK_IDS, type BreakId } from '#raft';
import { type ClusterSetup, type Frame, HEARTBEAT_WAYS } from '#sim';
import { withRandomFaults } from '#testkit/sim/regions/random-faults';
import { atMost, runCommand, UsageError, wholeNumber } from '../src/cli/command.ts';
import { processTerminal } from '../src/cli/terminal.ts';
import { REGIONS_CHAOS } from './campaign-commands.ts';

const ACTS = 120;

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

function optionsOf(seed: number, brokenRules: readonly BreakId[]): Partial<ClusterSetup> {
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

const terminal = processTerminal();
process.exitCode = await runCommand(REGIONS_CHAOS, process.argv.slice(2), terminal, ({ values, positionals }) => {
  const brokenRules = BREAK_IDS.filter((id) => positionals.includes(id));
  const numbers = positionals.filter((arg) => !brokenRules.some((id) => id === arg));
  const unknown = numbers.find((arg) => /^\D/.test(arg));
  if (unknown !== undefined) throw new UsageError(`${unknown} is neither a number nor a rule. The rules are ${BREAK_IDS.join(', ')}.`);
  atMost(3, numbers);
  const wanted = wholeNumber(numbers[0] ?? '1000000', 'EVENTS', 1);
  const first = wholeNumber(numbers[1] ?? '1', 'SEED', 0);
  const step = wholeNumber(numbers[2] ?? '1', 'STEP', 1);

  const failed: { readonly seed: number; readonly message: string }[] = [];
  let [events, runs] = [0, 0];
  for (let seed = first; events < wanted; seed += step) {
    terminal.progress?.(`${events} of ${wanted} events`);
    const { run, broken } = withRandomFaults(seed, ACTS, optionsOf(seed, brokenRules), look);
    runs += 1;
    events += run.head.number;
    if (broken === undefined) continue;
    failed.push({ seed, message: broken });
    if (!values.json) terminal.say(`seed ${seed}: ${broken}`);
  }
  terminal.say(JSON.stringify({ runs, events, failures: failed.length, met, ...(values.json && { failed }) }));
  return failed.length === 0 ? 0 : 1;
});
