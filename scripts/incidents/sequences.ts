/** Incidents with several faults. The two `hour-` kinds take an hour of real time. */
import { once } from 'node:events';
import { renameSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Member } from './cluster.ts';
import { damageWal, type Kind, startsInVain } from './steps.ts';

/** Writes a key twice a minute. */
async function serve(cluster: Cluster, minutes: number): Promise<void> {
  for (let i = 0; i < 2 * minutes; i++) {
    await sleep(30_000);
    await cluster.write(cluster.members.find(({ isRunning }) => isRunning) as Member);
  }
}

async function restart(cluster: Cluster, members: readonly Member[], seconds: number, signal?: 'SIGTERM'): Promise<void> {
  await Promise.all(members.map((member) => member.stop(signal)));
  await sleep(1_000 * seconds);
  for (const member of members) member.start(cluster.members);
  for (const member of members) await cluster.write(member);
}

export const SEQUENCES: Readonly<Record<string, Kind>> = {
  'hour-then-wal': {
    story:
      'Within an hour, a follower is killed and restarted, the leader is paused, two members are down for 30 s, and a port is briefly taken. Then a WAL is damaged.',
    cause: 'wal-corrupt',
    async stage(cluster) {
      const [first, second, third] = await cluster.start(3);
      await serve(cluster, 5);
      await restart(cluster, [second], 40);
      await serve(cluster, 10);
      const [leader = first] = await cluster.leaders();
      leader.signal('SIGSTOP');
      await sleep(6_000);
      leader.signal('SIGCONT');
      await serve(cluster, 12);
      await restart(cluster, [first, third], 30);
      await serve(cluster, 12);
      await second.stop('SIGTERM');
      const other = createServer().listen(second.clientPort, '127.0.0.1').unref();
      await once(other, 'listening');
      await startsInVain(cluster, second);
      await new Promise((resolve) => other.close(resolve));
      second.start(cluster.members);
      await serve(cluster, 18);
      await damageWal(cluster, third);
      await serve(cluster, 1);
      return { about: [third] };
    },
  },
  'only-restarted-then-wiped': {
    story: 'The only member is stopped and restarted. It serves for 30 s, is killed, and starts 10 s later without its data.',
    cause: 'started-empty',
    async stage(cluster) {
      const [only] = await cluster.start(1);
      await restart(cluster, [only], 10, 'SIGTERM');
      await serve(cluster, 0.5);
      await only.stop();
      only.wipe();
      await sleep(10_000);
      only.start(cluster.members);
      await cluster.write(only);
      return { about: [only] };
    },
  },
  'hour-then-outage': {
    story:
      'Within an hour, the leader is killed and restarted, all are restarted in turn, one is replaced, and two are down for 20 s. Then two die, minutes apart.',
    cause: 'quorum-lost',
    async stage(cluster) {
      const [first, second, third] = await cluster.start(3);
      await serve(cluster, 6);
      await restart(cluster, [first], 20);
      await serve(cluster, 12);
      for (const member of cluster.members) await restart(cluster, [member], 3, 'SIGTERM');
      await serve(cluster, 12);
      await cluster.replace(third, first);
      await serve(cluster, 12);
      await restart(cluster, [second, third], 20);
      await serve(cluster, 12);
      await first.stop();
      await serve(cluster, 4);
      await second.stop();
      await sleep(45_000);
      return { about: [first, second] };
    },
  },
  'two-empty-volumes': {
    story: 'All members are stopped. Two start without their volumes and serve an empty store; the third stays down.',
    cause: 'started-empty',
    async stage(cluster) {
      const [, ...empty] = await cluster.start(3);
      for (const member of cluster.members) await member.stop('SIGTERM');
      for (const member of empty) renameSync(member.dataDir, `${member.dataDir}.unmounted`);
      for (const member of empty) member.start(cluster.members);
      await cluster.write(empty[0]);
      await sleep(8_000);
      return { about: empty };
    },
  },
  'two-forced': {
    story: 'All members are killed. Two of them are started with --force-new-cluster, and each accepts a write.',
    cause: 'cluster-forced',
    async stage(cluster) {
      const [, ...forced] = await cluster.start(3);
      for (const member of cluster.members) await member.stop();
      for (const member of forced) await cluster.force(member);
      await sleep(8_000);
      return { about: forced };
    },
  },
  'power-cut': {
    story: 'After a quiet minute, all members are killed at once. Only one starts again.',
    cause: 'quorum-lost',
    async stage(cluster) {
      const [survivor, ...others] = await cluster.start(3);
      await serve(cluster, 1);
      for (const member of cluster.members) member.signal('SIGSTOP');
      for (const member of cluster.members) await member.stop();
      await sleep(5_000);
      survivor.start(cluster.members);
      await sleep(20_000);
      return { about: others };
    },
  },
};
