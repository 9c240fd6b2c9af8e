/** Incidents that combine a fault with an operator's mistake. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { addAgain, EXISTING, type Kind, loseTwo, restoreDifferently, save, startsInVain } from './steps.ts';

export const MISTAKES: Readonly<Record<string, Kind>> = {
  'forced-beside-old': {
    story: 'The third member is forced while two are down. These two are then started with their data, and it is paused meanwhile.',
    cause: 'cluster-forced',
    async stage(cluster) {
      const [survivor, ...old] = await loseTwo(cluster);
      await cluster.force(survivor);
      survivor.signal('SIGSTOP');
      for (const member of old) member.start(cluster.all);
      await old[0].ctl('put', 'elsewhere', 'value');
      await sleep(2_000);
      const repair = async () => {
        for (const member of old) await member.stop();
        survivor.signal('SIGCONT');
        await addAgain(cluster, old, survivor);
      };
      return { about: [survivor], repair };
    },
  },
  'fourth-while-one-down': {
    story: 'A follower is killed. With the strict check off, a fourth member is added and not started.',
    cause: 'quorum-lost',
    async stage(cluster) {
      const [leader, down] = await cluster.start(3, { 'strict-reconfig-check': 'false' });
      await down.stop();
      await sleep(2_000);
      const fourth = await cluster.create();
      await cluster.add(fourth, leader);
      await sleep(8_000);
      const repair = async () => {
        down.start(cluster.members);
        // A member that is still replaying its log would give the new one an old list of members.
        await cluster.write(down);
        await cluster.join(fourth);
      };
      return { about: [fourth], repair };
    },
  },
  'initial-hash-check': {
    story: 'One member is restored from an older backup than the others, and later restarts with the initial corruption check.',
    cause: 'data-inconsistent',
    async stage(cluster) {
      const [first, , third] = await restoreDifferently(cluster, {});
      await third.stop('SIGTERM');
      await startsInVain(cluster, third, { 'experimental-initial-corrupt-check': 'true' });
      return { about: [third], repair: () => cluster.replace(third, first) };
    },
  },
  'database-deleted': {
    story: 'The database file of a follower is deleted after a Raft snapshot, and its WAL is kept.',
    cause: 'database-damaged',
    async stage(cluster) {
      const [leader, member] = await cluster.start(3, { 'snapshot-count': '5' });
      for (let i = 0; i < 8; i++) await cluster.write(member);
      await member.stop('SIGTERM');
      rmSync(join(member.dataDir, 'member/snap/db'));
      await startsInVain(cluster, member);
      return { about: [member], repair: () => cluster.replace(member, leader) };
    },
  },
  'one-restored': {
    story: 'One follower is restored from a backup, while the others keep running.',
    cause: 'member-data-lost',
    async stage(cluster) {
      const [leader, member] = await cluster.start(3);
      const snapshot = await save(cluster, leader, 'backup.db');
      await cluster.write(member);
      await member.stop('SIGTERM');
      await member.restore(snapshot, cluster.members);
      await startsInVain(cluster, member);
      return { about: [member], repair: () => cluster.replace(member, leader) };
    },
  },
  'joins-without-add': {
    story: 'A fourth member is started as part of the existing cluster, but nobody has run `member add`.',
    cause: 'start-failed',
    async stage(cluster) {
      const [leader] = await cluster.start(3);
      const member = await cluster.create();
      await startsInVain(cluster, member, { ...member.identityFlags(cluster.all), ...EXISTING });
      return { about: [member], repair: () => addAgain(cluster, [member], leader) };
    },
  },
};
