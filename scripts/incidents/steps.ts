/** The form of a staged incident, and the steps that several of them share. */
import { closeSync, openSync, readdirSync, readFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Flags, Member } from './cluster.ts';

export interface Staged {
  /** The members that the main finding must name. */
  readonly about: readonly Member[];
  /** Repairs the fault. Afterwards every member must accept writes and have all acknowledged keys. */
  readonly repair?: () => Promise<unknown>;
}

export interface Kind {
  readonly story: string;
  /** The code of the true cause. */
  readonly cause: string;
  readonly stage: (cluster: Cluster) => Promise<Staged>;
}

export const EXISTING = { 'initial-cluster-state': 'existing' };
export const base64 = (text: string): string => Buffer.from(text).toString('base64');

export function overwrite(path: string, position: number, length: number): void {
  const file = openSync(path, 'r+');
  writeSync(file, Buffer.alloc(length, 'A'), 0, length, position);
  closeSync(file);
}

export async function startsInVain(cluster: Cluster, member: Member, flags: Flags = {}): Promise<void> {
  member.start(cluster.members, flags);
  await member.exited();
  await sleep(3_000);
}

/** Changes one byte of a value in the WAL, so that its record fails the checksum. */
export async function damageWal(cluster: Cluster, member: Member): Promise<void> {
  await member.stop();
  const folder = join(member.dataDir, 'member/wal');
  const path = join(folder, readdirSync(folder).find((name) => name.endsWith('.wal')) ?? '');
  overwrite(path, readFileSync(path).indexOf('key-0'), 1);
  await startsInVain(cluster, member);
}

/** Overwrites both meta pages of the database. */
export async function damageDatabase(cluster: Cluster, member: Member): Promise<void> {
  await member.stop();
  overwrite(join(member.dataDir, 'member/snap/db'), 0, 8_192);
  await startsInVain(cluster, member);
}

export async function save(cluster: Cluster, at: Member, name: string): Promise<string> {
  await at.ctl('snapshot', 'save', join(cluster.folder, name));
  return join(cluster.folder, name);
}

export async function addAgain(cluster: Cluster, members: readonly Member[], at: Member): Promise<void> {
  for (const member of members) {
    await cluster.add(member, at);
    await cluster.join(member);
  }
}

export async function loseTwo(cluster: Cluster): Promise<[Member, Member, Member]> {
  const [leader, one, other] = await cluster.start(3);
  await Promise.all([one.stop(), other.stop()]);
  await sleep(7_000);
  return [leader, one, other];
}

export async function addSecond(cluster: Cluster): Promise<[Member, Member]> {
  const [first] = await cluster.start(1);
  const second = await cluster.create();
  await cluster.add(second, first);
  await sleep(8_000);
  return [first, second];
}

/** Restores two members from a new backup and the third from an older one. Returns the third last. */
export async function restoreDifferently(cluster: Cluster, flags: Flags): Promise<[Member, Member, Member]> {
  const [first, second, third] = await cluster.start(3);
  for (const key of ['old-1', 'old-2']) await first.ctl('put', key, 'value');
  const old = await save(cluster, first, 'old.db');
  await cluster.write(first);
  await first.ctl('del', '--prefix', 'old-');
  const latest = await save(cluster, first, 'new.db');
  await Promise.all(cluster.members.map((member) => member.stop()));
  for (const member of cluster.members) await member.restore(member === third ? old : latest, cluster.members);
  for (const member of [first, second]) member.start(cluster.members, flags);
  await first.ctl('get', 'key-0');
  third.start(cluster.members);
  // etcd compares hashes only at equal revisions. These deletions change the older data alone, which catches up by two revisions.
  for (const key of ['old-1', 'old-2']) await third.ctl('del', key);
  return [first, second, third];
}
