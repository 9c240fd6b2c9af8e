/**
 * The campaign of every day, in two shards that run side by side, each made by the command that people use: clients type at the members of etcd clusters
 * while machines crash and the network comes apart. What they are told is linearizable key by key, watches lose and repeat nothing, no lock has two holders
 * whose leases live, and in the end all members have the same store, without any lease.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

/** The size of both shards together. Without `--all`, only a tenth runs. */
const EVENTS = process.env.FLOTILLA_WHOLE_CAMPAIGNS === undefined ? 300_000 : 3_000_000;
/** Clusters of the second shard are counted from there on. */
const APART = 1_000_000;
/** What a million events have at least; about half of what they have. */
const LEAST = { 'calls answered': 10_000, 'writes watched': 3_000, 'locks given': 600, 'leases ended': 600 } as const;

/** `shard`: 0 or 1. */
export function dailyCampaign(shard: number): void {
  test(`shard ${shard} of ${EVENTS} events around clients of etcd clusters has nothing wrong`, { timeout: 1_800_000 }, async () => {
    const said = await chaos(EVENTS / 2, 1 + shard * APART);
    const count = (what: string) => Number(new RegExp(`(\\d+) ${what}`).exec(said)?.[1]);
    expect(count('wrong'), said).toBe(0);
    expect(count('events'), said).toBeGreaterThanOrEqual(EVENTS / 2);
    for (const [what, least] of Object.entries(LEAST)) expect(count(what), said).toBeGreaterThan((least * EVENTS) / 2_000_000);
  });
}

/** In a process of its own, from one bundle, as Raft's own campaign. Gives all that it says, also when something is wrong. */
async function chaos(events: number, seed: number): Promise<string> {
  const args = ['scripts/run.mjs', 'scripts/etcd-chaos.ts', String(events), String(seed)];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args).catch(
    (failed: { stdout: string; stderr: string }) => failed,
  );
  return stdout + stderr;
}
