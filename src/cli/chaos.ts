/** `flotilla chaos`: runs campaigns of random faults, optionally in shards, and merges the shards' reports. */
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import {
  type CampaignReport,
  type ChaosRun,
  campaignRun,
  describeFailure,
  emptyReport,
  isSound,
  mergeReports,
  parseReport,
  reportText,
  type Shard,
  seedsOf,
} from '#proof';
import { encodeLink, presetScenario } from '#scenario';
import { type CommandSpec, JSON_OPTION, programName, runCommand, UsageError, type Values, warnOfIgnored, wholeNumber } from './command.ts';
import type { Subcommand } from './main.ts';
import type { Terminal } from './terminal.ts';
import { onThreads, shareOfThread, tellPieces } from './threads.ts';

const CHAOS = {
  name: 'chaos',
  summary: 'Runs clusters with random faults and checks safety, linearizability and liveness.',
  forms: ['[options]', '--merge FILE…'],
  options: {
    seed: { type: 'string', value: 'S', default: '1', about: 'the seed of the first run' },
    runs: { type: 'string', value: 'N', default: '200', about: 'the number of runs in the whole campaign' },
    minutes: { type: 'string', value: 'M', about: 'runs for M minutes of real time, instead of --runs' },
    twice: { type: 'string', value: 'N', default: '1', about: 'repeats every N-th run and checks that the result is the same' },
    membership: { type: 'string', value: 'etcd|paper', default: 'etcd', about: 'a configuration counts once it is applied, or stored' },
    shard: { type: 'string', value: 'I/N', default: '0/1', about: 'executes only every N-th run, starting with run I' },
    threads: { type: 'string', value: 'T', about: 'the number of threads (default: one per core); the report does not depend on it' },
    out: { type: 'string', value: 'FILE', about: 'writes the report to FILE as JSON' },
    merge: { type: 'boolean', about: 'merges reports that shards wrote with --out' },
    json: JSON_OPTION,
  },
  details: (program) => `A campaign on several machines; the last line merges it:
  CI matrix:                ${program} --runs 100000 --shard $JOB/8 --out part-$JOB.json     (JOB: 0 to 7)
  Kubernetes indexed job:   ${program} --runs 100000 --shard $JOB_COMPLETION_INDEX/8 --out /out/part-$JOB_COMPLETION_INDEX.json
  one machine:              seq 0 7 | xargs -P 8 -I{} ${program} --runs 100000 --shard {}/8 --out part-{}.json
  ${program} --merge part-*.json`,
  exitCodes: { 0: 'no run failed', 1: 'a run failed, or a campaign of at least 1000 runs never reached one of its coverage probes' },
} as const satisfies CommandSpec;

export const COMMAND: Subcommand = {
  spec: CHAOS,
  run: (args, terminal, { entry }) =>
    chaosCommand(args, terminal, (campaign, threads) => (threads === 1 ? runsOf(campaign) : onThreads(entry, 'chaos', campaign, threads))),
  runThread: async () => {
    const share = shareOfThread<Campaign>();
    if (share !== undefined) await tellPieces(runsOf(share.order, share));
  },
};

/** A shard of a campaign; `runs`: of the whole, infinite when time ends it. */
export interface Campaign {
  readonly seed: number;
  readonly runs: number;
  /** Every so many runs one is made twice. */
  readonly twice: number;
  readonly shard: Shard;
  readonly membership?: 'paper' | undefined;
}

/** What each run adds to the report, in the order of their numbers. */
type Spread = (campaign: Campaign, threads: number) => AsyncIterable<CampaignReport>;

/** `part`: only every `of`-th of these runs, from the `index`-th on. */
export async function* runsOf(
  { seed, runs, twice, shard, membership }: Campaign,
  part: Shard = { index: 0, of: 1 },
): AsyncGenerator<CampaignReport, void> {
  for (const each of seedsOf(seed, { index: shard.index + shard.of * part.index, of: shard.of * part.of })) {
    if (each.number >= runs) return;
    const { run, report, differs } = campaignRun(each.seed, each.strategy, each.number % twice === 0, membership);
    yield { ...report, failures: await failuresOf(run, differs) };
  }
}

export function chaosCommand(
  args: readonly string[],
  terminal: Terminal,
  spread: Spread = (campaign) => runsOf(campaign),
): Promise<number> {
  return runCommand(CHAOS, args, terminal, async ({ values, positionals, given }) => {
    if (!values.merge && positionals.length > 0) throw new UsageError(`${positionals[0]} is not understood: files go with --merge.`);
    if (values.merge) warnOfIgnored('merge', ['seed', 'runs', 'minutes', 'twice', 'membership', 'shard', 'threads'], given, terminal);
    else if (minutesIn(values.minutes) > 0) warnOfIgnored('minutes', ['runs'], given, terminal);
    const report = values.merge ? merged(positionals, programName('chaos', terminal)) : await campaign(values, spread, terminal);
    terminal.say(values.json ? JSON.stringify(report) : reportText(report));
    if (values.out !== undefined) write(values.out, report);
    return isSound(report) ? 0 : 1;
  });
}

async function campaign(values: Values<typeof CHAOS.options>, spread: Spread, terminal: Terminal): Promise<CampaignReport> {
  const shard = shardIn(values.shard);
  const [seed, runs, minutes] = [wholeNumber(values.seed, '--seed', 0), wholeNumber(values.runs, '--runs', 1), minutesIn(values.minutes)];
  const twice = wholeNumber(values.twice, '--twice', 1);
  const membership = membershipIn(values.membership);
  const began = performance.now();
  let report = emptyReport(`seed ${seed} shard ${shard.index}/${shard.of}${membership ? ` membership ${membership}` : ''}`);
  const threads = wholeNumber(values.threads ?? String(availableParallelism()), '--threads', 1);
  for await (const found of spread({ seed, runs: minutes > 0 ? Number.POSITIVE_INFINITY : runs, twice, shard, membership }, threads)) {
    report = mergeReports(report, found);
    const total = minutes > 0 ? '' : ` of ${Math.ceil((runs - shard.index) / shard.of)}`;
    terminal.progress?.(`${report.runs}${total} runs, ${report.events} events, ${report.failures.length} failures`);
    if (minutes > 0 && performance.now() - began > minutes * 60_000) break;
  }
  return { ...report, seconds: (performance.now() - began) / 1_000 };
}

async function failuresOf({ seed, strategy, scenario, failure }: ChaosRun, differs: boolean): Promise<readonly string[]> {
  const failures = differs ? [`determinism: seed ${seed} (${strategy}) gives two different runs`] : [];
  if (failure === undefined) return failures;
  const { what, frame } = describeFailure(failure);
  const link = await encodeLink({ scenario, step: Math.max(0, frame - 1) }, presetScenario);
  return [...failures, `${what} at frame ${frame}, seed ${seed} (${strategy}): ${link}`];
}

function shardIn(text: string): Shard {
  const [, index, of] = /^(\d+)\/(\d+)$/.exec(text) ?? [];
  const shard = { index: Number(index), of: Number(of) };
  if (!(shard.index < shard.of)) throw new UsageError(`--shard ${text}: I/N is needed, with I from 0 to N-1.`);
  return shard;
}

function membershipIn(text: string): Campaign['membership'] {
  if (text !== 'etcd' && text !== 'paper') throw new UsageError(`--membership ${text}: etcd or paper is needed.`);
  return text === 'paper' ? text : undefined;
}

function minutesIn(text = '0'): number {
  const minutes = text.trim() === '' ? Number.NaN : Number(text);
  if (!(minutes >= 0 && minutes < 1_000_000)) throw new UsageError(`--minutes ${text}: a number of minutes is needed.`);
  return minutes;
}

function merged(files: readonly string[], program: string): CampaignReport {
  if (files.length === 0) throw new UsageError('--merge: names of files are needed.');
  const whole = files.map((file) => read(file, program)).reduce(mergeReports);
  const twice = whole.parts.find((part, i) => whole.parts.indexOf(part) !== i);
  if (twice !== undefined) throw new UsageError(`${twice} is in these files twice, and would be counted twice.`);
  return whole;
}

function read(file: string, program: string): CampaignReport {
  let text: string;
  try {
    text = readFileSync(file, 'utf8');
  } catch (error) {
    throw new UsageError(`${file} cannot be read: ${error instanceof Error ? error.message : error}.`);
  }
  const report = parseReport(text);
  if (report === undefined)
    throw new UsageError(`${file} is no report of a campaign, or not a whole one: ${program} --out FILE writes one.`);
  return report;
}

function write(file: string, report: CampaignReport): void {
  try {
    writeFileSync(file, `${JSON.stringify(report)}\n`);
  } catch (error) {
    throw new UsageError(`${file} cannot be written: ${error instanceof Error ? error.message : error}.`);
  }
}
