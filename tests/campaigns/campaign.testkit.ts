/**
 * The campaigns of every day, in two shards that run side by side, each made by the command that people use. One cluster: runs of chaos on sound rules, some
 * of them twice. No property breaks, no history contradicts itself, every healed quorum comes to life, and every situation that a campaign must meet is met. Then the
 * same of many regions, each run once. A test run makes a tenth of them; as a whole they are made by `npm test -- --all`.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { emptyReport, PROBES, parseReport } from '#proof';
import { NODE_FLAGS } from '../../scripts/testing/node-flags.ts';

const IS_WHOLE = process.env.FLOTILLA_WHOLE_CAMPAIGNS !== undefined;
const SHARE = IS_WHOLE ? 1 : 0.1;

/** Of both shards. */
const RUNS = 5_300 * SHARE;
/** Made by one shard, of every run once. With those of regions and of etcd clusters, whole campaigns make more than thirteen million. */
const EVENTS = 2_500_000 * SHARE;
/** One run of so many is made a second time, which must give the same. Prime, so that each shard and each strategy has some. */
const TWICE = 11;
/** Of regions, in both shards. */
const REGION_EVENTS = 5_000_000 * SHARE;

/** Every situation at least so often. */
const FLOOR = IS_WHOLE ? 10 : 1;
/** Met in a few runs of a thousand, so a part of a campaign may miss them. Long campaigns of `npm run chaos` demand these too. */
const RARE: readonly string[] = [
  'UnstableTruncated',
  'StableEntryMismatched',
  'CampaignBlocked',
  'a start sets a snapshot file aside',
  'a removed leader is asked for a read',
];

/** `shard`: 0 or 1. */
export function dailyCampaign(shard: number): void {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-campaign-'));
  const out = join(folder, 'report.json');
  let report = emptyReport();

  test(`shard ${shard} of ${RUNS} runs of chaos on sound rules raises no alarm, comes to life, and is the same when made again`, {
    timeout: 900_000,
  }, async () => {
    const said = await saidBy(
      'chaos',
      '--seed',
      '100000',
      '--runs',
      String(RUNS),
      '--twice',
      String(TWICE),
      '--shard',
      `${shard}/2`,
      '--threads',
      '1',
      '--out',
      out,
    );
    report = (existsSync(out) ? parseReport(readFileSync(out, 'utf8')) : undefined) ?? expect.fail(said);
    rmSync(folder, { recursive: true });
    expect(report.failures).toEqual([]);
    expect(report.runs).toBe(RUNS / 2);
    expect(report.events).toBeGreaterThan(EVENTS);
    expect(report.executed).toBeGreaterThan(EVENTS + EVENTS / TWICE / 2);
    // What excuses a cluster that stays dead is rare.
    expect(report.liveness.alive ?? 0).toBeGreaterThan(report.runs * 0.95);
  });

  test('every situation that a campaign must meet was met', () => {
    expect(PROBES.filter((name) => !RARE.includes(name) && (report.probes[name] ?? 0) < FLOOR)).toEqual([]);
  });
}

/** What regions do and suffer: facts of their members, and how operators of placement have ended. */
const MET_BY_REGIONS = [
  'SplitOff',
  'RegionTooLarge',
  'EpochPassed',
  'SnapshotInstalled',
  'LetterIgnored',
  'MemberLeft',
  'PlacementAsked',
  'FellAsleep',
  'WokeUp',
  'repair: done',
  'balance-leader: done',
  'balance-region: done',
] as const;

/** `shard`: 0 or 1. */
export function dailyCampaignOfRegions(shard: number): void {
  test(`shard ${shard} of regions that split, move and sleep under random faults, some with placement, raises no alarm`, {
    timeout: 900_000,
  }, async () => {
    const said = await saidBy('regions-chaos', String(REGION_EVENTS / 2), String(shard + 1), '2');
    const last = said.trimEnd().split('\n').at(-1) ?? '';
    const { events, failures, met } = last.startsWith('{') ? JSON.parse(last) : expect.fail(said);
    expect(failures, said).toBe(0);
    expect(events).toBeGreaterThanOrEqual(REGION_EVENTS / 2);
    expect(MET_BY_REGIONS.filter((name) => (met[name] ?? 0) < FLOOR)).toEqual([]);
  });
}

/** A command in a process of its own, from one bundle: a fifth faster than module by module. Gives all that it says. */
function saidBy(command: 'chaos' | 'regions-chaos', ...args: readonly string[]): Promise<string> {
  const entry = command === 'chaos' ? ['scripts/cli.ts', command] : [`scripts/${command}.ts`];
  const child = spawn(process.execPath, [...NODE_FLAGS, 'scripts/run.mjs', ...entry, ...args], {
    cwd: resolve(import.meta.dirname, '../..'),
  });
  let said = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (said += chunk));
  return new Promise((done) => child.on('close', () => done(said)));
}
