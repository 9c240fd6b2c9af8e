/** Incidents in which a member's storage fails, fills up or loses state. */
import { cpSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Member } from './cluster.ts';
import { base64, damageDatabase, type Kind, overwrite, save } from './steps.ts';

/** Makes a follower's write to its WAL fail in the middle of a record. Returns the leader and that follower. */
async function failWrite(cluster: Cluster): Promise<[Member, Member]> {
  const [leader, member] = await cluster.start(3);
  await member.limitFileSize(65_536);
  await leader.ctl('put', 'large', 'x'.repeat(100_000));
  await member.exited();
  await cluster.write(leader);
  await sleep(3_000);
  return [leader, member];
}

async function moveLeader(from: Member, to: Member): Promise<void> {
  await from.ctl('move-leader', (await to.ctl('endpoint', 'status')).split(', ')[1] ?? '');
}

export const STORAGE: Readonly<Record<string, Kind>> = {
  'write-fails': {
    story: 'A limit on file size makes a follower’s write to its WAL fail in the middle of a record.',
    cause: 'disk-error',
    async stage(cluster) {
      const [, member] = await failWrite(cluster);
      return { about: [member], repair: async () => member.start(cluster.members) };
    },
  },
  'write-fails-data-lost': {
    story: 'A follower’s write to its WAL fails, and its data directory is lost afterwards.',
    cause: 'disk-error',
    async stage(cluster) {
      const [leader, member] = await failWrite(cluster);
      member.wipe();
      return { about: [member], repair: () => cluster.replace(member, leader) };
    },
  },
  'older-term': {
    story: 'A follower is started with a copy of its data from an earlier term. The leader has changed meanwhile, so it keeps running.',
    cause: 'state-went-back',
    async stage(cluster) {
      const [leader, member, other] = await cluster.start(3);
      cpSync(member.dataDir, `${member.dataDir}.copy`, { recursive: true });
      await moveLeader(leader, other);
      await cluster.write(member);
      await member.stop('SIGTERM');
      await moveLeader(other, leader);
      member.wipe();
      renameSync(`${member.dataDir}.copy`, member.dataDir);
      member.start(cluster.members);
      await cluster.write(member);
      await sleep(2_000);
      const repair = async () => {
        await leader.ctl('endpoint', 'hashkv', '--cluster');
        await leader.ctl('endpoint', 'status', '--cluster');
        await cluster.replace(member, leader);
      };
      return { about: [member], repair };
    },
  },
  'quota-raised': {
    story: 'One key is overwritten until the databases of three members reach their quota. Its old revisions are still needed.',
    cause: 'no-space',
    async stage(cluster) {
      const [leader] = await cluster.start(3, { 'quota-backend-bytes': '2000000' });
      while (await leader.tryCall('kv/put', { key: base64('large'), value: base64('x'.repeat(200_000)) })) await sleep(150);
      const repair = async () => {
        await leader.ctl('alarm', 'list');
        for (const member of cluster.members) {
          await member.stop('SIGTERM');
          member.start(cluster.members, { 'quota-backend-bytes': '20000000' });
          await member.ctl('get', 'key-0', '--rev=2');
        }
        await leader.ctl('alarm', 'disarm');
      };
      return { about: [], repair };
    },
  },
  'only-database-damaged': {
    story:
      'The database of the only member is overwritten before its first Raft snapshot. Its WAL holds writes that the last backup lacks.',
    cause: 'database-damaged',
    async stage(cluster) {
      const [member] = await cluster.start(1);
      await save(cluster, member, 'backup.db');
      await cluster.write(member);
      await damageDatabase(cluster, member);
      const repair = async () => {
        renameSync(join(member.dataDir, 'member/snap/db'), join(cluster.folder, 'damaged.db'));
        member.start([member]);
      };
      return { about: [member], repair };
    },
  },
  'only-backup-left': {
    story: 'The databases and WALs of all three members are overwritten. A backup was saved after the last write.',
    cause: 'database-damaged',
    async stage(cluster) {
      const [leader] = await cluster.start(3);
      const backup = await save(cluster, leader, 'backup.db');
      await Promise.all(cluster.members.map((member) => member.stop()));
      for (const { dataDir } of cluster.members) {
        const folder = join(dataDir, 'member/wal');
        for (const name of readdirSync(folder)) overwrite(join(folder, name), 0, 8_192);
      }
      await Promise.all(cluster.members.map((member) => damageDatabase(cluster, member)));
      const repair = async () => {
        for (const member of cluster.members) await member.restore(backup, cluster.members);
        for (const member of cluster.members) member.start(cluster.members);
      };
      return { about: cluster.members, repair };
    },
  },
};
