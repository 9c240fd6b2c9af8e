/**
 * A campaign consists of many chaos runs, some or all of which are repeated to check that they are deterministic. It can be divided into
 * shards for any number of computers, whose reports are plain data and can be merged. Shard i of n makes every n-th run from run i on, so
 * the shards together make exactly the runs of the whole campaign.
 */
import { runScenario } from '#scenario';
import { type ChaosOptions, type ChaosRun, chaosRun, type Failure } from './chaos.ts';
import { PROBES } from './probes.ts';
import { STRATEGIES, type Strategy } from './swarm.ts';

export interface Shard {
  /** The shard's number, from 0 to `of` - 1. */
  readonly index: number;
  readonly of: number;
}

/** The results of one or more shards. It is stored as JSON. */
export interface CampaignReport {
  /** The shards that the report includes, such as "seed 1 shard 0/2". They are listed so that none is counted twice. */
  parts: readonly string[];
  runs: number;
  /** The number of events, with each run counted once. */
  events: number;
  /** The number of events, including those of the repeated runs. */
  executed: number;
  seconds: number;
  /** The number of runs with each outcome of the liveness phase. A run that failed before that phase is not counted. */
  liveness: Readonly<Record<string, number>>;
  /** The number of times that each probe was reached, without the repeated runs. */
  probes: Readonly<Record<string, number>>;
  failures: readonly string[];
  /** The 32-bit sum of the runs' hashes. It is the same for the same runs, in any order. */
  hash: number;
}

/** A campaign with at least this many runs must reach every probe. */
const PROBES_FROM = 1_000;

export function emptyReport(...parts: readonly string[]): CampaignReport {
  return { parts, runs: 0, events: 0, executed: 0, seconds: 0, liveness: {}, probes: {}, failures: [], hash: 0 };
}

/** Yields the seeds of a shard without end, each with the strategy that it would have in the whole campaign. */
export function* seedsOf(
  first: number,
  { index, of }: Shard,
): Generator<{ readonly number: number; readonly seed: number; readonly strategy: Strategy }> {
  for (let number = index; ; number += of) {
    yield { number, seed: (first + number) >>> 0, strategy: STRATEGIES[number % STRATEGIES.length] as Strategy };
  }
}

interface CampaignRun {
  readonly run: ChaosRun;
  readonly report: CampaignReport;
  /** True if the repeated run differed from the first one. */
  readonly differs: boolean;
}

/**
 * Makes one run, and returns it with its contribution to the campaign's report. The caller adds the description of any failure. If
 * `isTwice` is set, the run is repeated from its scenario alone.
 */
export function campaignRun(seed: number, strategy: Strategy, isTwice: boolean, membership?: ChaosOptions['membership']): CampaignRun {
  const run = chaosRun(seed, { strategy, membership });
  const second = isTwice ? runScenario(run.scenario, run.events, { forgets: true, watched: false }).last : undefined;
  const report = {
    ...emptyReport(),
    runs: 1,
    events: run.events,
    executed: run.events + (second?.number ?? 0),
    liveness: run.liveness === undefined ? {} : { [run.liveness]: 1 },
    probes: Object.fromEntries(run.probes),
    hash: run.hash >>> 0,
  };
  return { run, report, differs: second !== undefined && (run.hash !== second.hash || run.events !== second.number) };
}

/** Returns the name of a failure, and the frame in which it occurred. */
export function describeFailure(failure: Failure): { readonly what: string; readonly frame: number } {
  switch (failure.type) {
    case 'violation':
      return { what: failure.violation.property, frame: failure.violation.frame };
    case 'stuck':
      return { what: `liveness (${failure.liveness.missing})`, frame: failure.frame };
    default:
      return { what: `linearizability of ${failure.key}, call ${failure.call}`, frame: failure.frame };
  }
}

export function mergeReports(a: CampaignReport, b: CampaignReport): CampaignReport {
  return {
    parts: [...a.parts, ...b.parts],
    runs: a.runs + b.runs,
    events: a.events + b.events,
    executed: a.executed + b.executed,
    seconds: a.seconds + b.seconds,
    liveness: sum(a.liveness, b.liveness),
    probes: sum(a.probes, b.probes),
    failures: [...a.failures, ...b.failures],
    hash: (a.hash + b.hash) >>> 0,
  };
}

function sum(a: Readonly<Record<string, number>>, b: Readonly<Record<string, number>>): Readonly<Record<string, number>> {
  const all = { ...a };
  for (const [name, count] of Object.entries(b)) all[name] = (all[name] ?? 0) + count;
  return all;
}

/** Returns the report in a JSON text, or undefined if the text is not a report. */
export function parseReport(text: string): CampaignReport | undefined {
  let found: unknown;
  try {
    found = JSON.parse(text);
  } catch {
    return undefined;
  }
  return isReport(found) ? found : undefined;
}

function isReport(value: unknown): value is CampaignReport {
  if (typeof value !== 'object' || value === null) return false;
  const { parts, failures, liveness, probes, ...numbers } = value as Readonly<Record<string, unknown>>;
  const isTexts = (list: unknown) => Array.isArray(list) && list.every((text) => typeof text === 'string');
  const isCounts = (counts: unknown) =>
    typeof counts === 'object' && counts !== null && !Array.isArray(counts) && Object.values(counts).every(isNumber);
  if (!isTexts(parts) || !isTexts(failures) || !isCounts(liveness) || !isCounts(probes)) return false;
  return ['runs', 'events', 'executed', 'seconds', 'hash'].every((name) => isNumber(numbers[name]));
}

function isNumber(value: unknown): boolean {
  return typeof value === 'number' && Number.isFinite(value) && value >= 0;
}

function unreachedProbes({ probes }: CampaignReport): readonly string[] {
  return PROBES.filter((name) => (probes[name] ?? 0) === 0);
}

/** Returns true if no run failed, and the campaign either reached every probe or was too small to be required to. */
export function isSound(report: CampaignReport): boolean {
  return report.failures.length === 0 && (report.runs < PROBES_FROM || unreachedProbes(report).length === 0);
}

export function reportText(report: CampaignReport): string {
  const { runs, events, executed, seconds, liveness, failures } = report;
  const missing = unreachedProbes(report);
  const met = `${PROBES.length - missing.length} of ${PROBES.length} probes reached`;
  const ends = Object.entries(liveness).map(([outcome, count]) => `${count} ${outcome}`);
  return [
    ...failures.map((failure) => `FAILED ${failure}`),
    missing.length === 0 ? met : `${met}; never: ${missing.join(', ')}`,
    `liveness: ${ends.join(', ')}`,
    `${runs} runs of ${events} events, with second runs ${executed}, in ${seconds.toFixed(1)} s (${Math.round(executed / Math.max(seconds, 0.001))}/s), ` +
      `${failures.length} failures`,
  ].join('\n');
}
