/** The staged incidents: what is done to the cluster, its true cause, and the report's advice carried out. */
import { once } from 'node:events';
import { cpSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { output } from './cluster.ts';
import { MISTAKES } from './mistakes.ts';
import { SEQUENCES } from './sequences.ts';
import {
  addAgain,
  addSecond,
  base64,
  damageDatabase,
  damageWal,
  EXISTING,
  type Kind,
  loseTwo,
  restoreDifferently,
  save,
  startsInVain,
} from './steps.ts';
import { STORAGE } from './storage.ts';

export const KINDS: Readonly<Record<string, Kind>> = {
  healthy: {
    story: 'Three members start and serve writes.',
    cause: 'healthy-start',
    stage: async (cluster) => ({ about: (await cluster.start(3)).slice(0, 0) }),
  },
  'leader-killed': {
    story: 'The leader is killed.',
    cause: 'leader-died',
    async stage(cluster) {
      const [leader, other] = await cluster.start(3);
      await leader.stop();
      await cluster.write(other);
      await sleep(6_000);
      return { about: [leader] };
    },
  },
  'port-in-use': {
    story: 'The only member is stopped. Another program takes its client port before it starts again.',
    cause: 'start-failed',
    async stage(cluster) {
      const [member] = await cluster.start(1);
      await member.stop('SIGTERM');
      const other = createServer().listen(member.clientPort, '127.0.0.1').unref();
      await once(other, 'listening');
      await startsInVain(cluster, member);
      return { about: [member], repair: () => new Promise((resolve) => other.close(resolve)).then(() => member.start([member])) };
    },
  },
  'listen-address': {
    story: 'A follower is restarted with an incomplete IP address in --listen-peer-urls.',
    cause: 'start-failed',
    async stage(cluster) {
      const [, member] = await cluster.start(3);
      await member.stop('SIGTERM');
      await startsInVain(cluster, member, { 'listen-peer-urls': `http://127.1:${member.peerPort}` });
      return { about: [member], repair: async () => member.start(cluster.members) };
    },
  },
  'directory-unusable': {
    story: 'A follower is stopped, and a file takes the place of its data directory.',
    cause: 'start-failed',
    async stage(cluster) {
      const [, member] = await cluster.start(3);
      await member.stop('SIGTERM');
      renameSync(member.dataDir, `${member.dataDir}.moved`);
      writeFileSync(member.dataDir, '');
      await startsInVain(cluster, member);
      const repair = async () => {
        member.wipe();
        renameSync(`${member.dataDir}.moved`, member.dataDir);
        member.start(cluster.members);
      };
      return { about: [member], repair };
    },
  },
  'member-count': {
    story: 'A fourth member is added, and started with a list that lacks one member.',
    cause: 'start-failed',
    async stage(cluster) {
      const [leader, follower] = await cluster.start(3);
      const member = await cluster.create();
      await cluster.add(member, leader);
      await startsInVain(cluster, member, { ...member.identityFlags([leader, follower, member]), ...EXISTING });
      return { about: [member], repair: async () => member.start(cluster.members, EXISTING) };
    },
  },
  'name-not-resolved': {
    story: 'A new member advertises a peer URL whose name does not resolve.',
    cause: 'start-failed',
    async stage(cluster) {
      const member = await cluster.create();
      cluster.members = [member];
      await startsInVain(cluster, member, { 'initial-advertise-peer-urls': 'http://m1..invalid:2380' });
      return { about: [member], repair: async () => member.start([member]) };
    },
  },
  'client-certificate': {
    story: 'A client connects with an expired certificate.',
    cause: 'client-tls-refused',
    async stage(cluster) {
      const member = await cluster.create();
      const file = (name: string) => join(member.dataDir, name);
      const openssl = (...args: string[]) => output('/usr/bin/openssl', args);
      const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];
      const [ca, caKey, cert, certKey, request] = [file('ca.crt'), file('ca.key'), file('c.crt'), file('c.key'), file('c.csr')];
      mkdirSync(member.dataDir, { mode: 0o700 });
      await openssl('req', '-x509', ...key, '-subj', '/CN=ca', '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', caKey, '-out', ca);
      await openssl('req', ...key, '-subj', '/CN=client', '-keyout', certKey, '-out', request);
      await openssl('x509', '-req', '-in', request, '-CA', ca, '-CAkey', caKey, '-set_serial', '2', '-days', '0', '-out', cert);
      const url = member.clientUrl.replace('http', 'https');
      const tls = { 'cert-file': ca, 'key-file': caKey, 'trusted-ca-file': ca, 'client-cert-auth': 'true' };
      member.start([member], { ...tls, 'listen-client-urls': url, 'advertise-client-urls': url });
      await member.logs(/serving client/);
      await sleep(2_000);
      for (let i = 0; i < 2; i++) await member.tryCtl(`--cacert=${ca}`, `--cert=${cert}`, `--key=${certKey}`, 'get', 'key-0');
      return { about: [member] };
    },
  },
  'slow-requests': {
    story: 'A client repeatedly sorts 12,000 keys many times in one transaction.',
    cause: 'slow-requests',
    async stage(cluster) {
      const [member] = await cluster.start(1);
      const puts = (batch: number) => Array.from({ length: 120 }, (_, i) => ({ requestPut: { key: base64(`n/${batch}/${i}`) } }));
      for (let batch = 0; batch < 100; batch++) await member.tryCall('kv/txn', { success: puts(batch) });
      const requestRange = { key: base64('n/'), range_end: base64('n0'), sort_target: 'MOD', sort_order: 'DESCEND', limit: 1 };
      for (let i = 0; i < 6; i++) await member.tryCall('kv/txn', { success: Array.from({ length: 60 }, () => ({ requestRange })) });
      return { about: [member] };
    },
  },
  'corrupt-alarm': {
    story: 'One member is restored from an older backup than the others. The periodic check raises the alarm CORRUPT.',
    cause: 'data-inconsistent',
    async stage(cluster) {
      const [first, , third] = await restoreDifferently(cluster, { 'experimental-corrupt-check-time': '8s' });
      await first.logs(/CORRUPT|hashes must match|hash mismatch/);
      await sleep(1_000);
      await first.tryCtl('put', 'refused', 'value');
      const repair = async () => {
        await first.ctl('endpoint', 'hashkv', '--cluster');
        for (const member of cluster.members) await save(cluster, member, `${member.name}.db`);
        await cluster.replace(third, first);
        await first.ctl('alarm', 'disarm');
      };
      return { about: [third], repair };
    },
  },
  'second-never-starts': {
    story: 'A second member is added to a cluster of one, and is not started.',
    cause: 'quorum-lost',
    async stage(cluster) {
      const [, second] = await addSecond(cluster);
      return { about: [second], repair: () => cluster.join(second) };
    },
  },
  'second-cannot-start': {
    story: 'A second member is added to a cluster of one, and its machine does not exist.',
    cause: 'quorum-lost',
    async stage(cluster) {
      const [first, second] = await addSecond(cluster);
      return { about: [second], repair: () => cluster.force(first) };
    },
  },
  restored: {
    story: 'All members are stopped, restored from one snapshot with the same token, and started.',
    cause: 'cluster-restored',
    async stage(cluster) {
      const [leader] = await cluster.start(3);
      const snapshot = await save(cluster, leader, 'backup.db');
      for (const member of cluster.members) await member.stop('SIGTERM');
      for (const member of cluster.members) await member.restore(snapshot, cluster.members);
      for (const member of cluster.members) member.start(cluster.members);
      await cluster.verify();
      return { about: cluster.members };
    },
  },
  forced: {
    story: 'Two members die. The third is restarted with --force-new-cluster.',
    cause: 'cluster-forced',
    async stage(cluster) {
      const [survivor, ...lost] = await loseTwo(cluster);
      await cluster.force(survivor);
      await sleep(2_000);
      return { about: [survivor], repair: () => addAgain(cluster, lost, survivor) };
    },
  },
  'two-killed': {
    story: 'Two followers are killed.',
    cause: 'quorum-lost',
    async stage(cluster) {
      const [, ...lost] = await loseTwo(cluster);
      return { about: lost, repair: async () => lost.map((member) => member.start(cluster.members)) };
    },
  },
  'two-gone': {
    story: 'Two followers are killed, and their disks are lost.',
    cause: 'quorum-lost',
    async stage(cluster) {
      const [survivor, ...lost] = await loseTwo(cluster);
      return { about: lost, repair: () => cluster.force(survivor).then(() => addAgain(cluster, lost, survivor)) };
    },
  },
  'two-wiped': {
    story: 'Two followers are killed, and started with empty directories.',
    cause: 'member-data-lost',
    async stage(cluster) {
      const [survivor, ...lost] = await cluster.start(3);
      await Promise.all(lost.map((member) => member.stop()));
      for (const member of lost) member.wipe();
      for (const member of lost) await startsInVain(cluster, member);
      return { about: lost, repair: () => cluster.force(survivor).then(() => addAgain(cluster, lost, survivor)) };
    },
  },
  'one-wiped': {
    story: 'A follower is killed, and started with an empty directory as a member of the existing cluster.',
    cause: 'member-data-lost',
    async stage(cluster) {
      const [leader, member] = await cluster.start(3);
      await member.stop();
      member.wipe();
      await startsInVain(cluster, member, EXISTING);
      return { about: [member], repair: () => cluster.replace(member, leader) };
    },
  },
  'wrong-data-dir': {
    story: 'A follower starts while its data is elsewhere, as with a volume that is not mounted.',
    cause: 'member-data-lost',
    async stage(cluster) {
      const [, member] = await cluster.start(3);
      await member.stop('SIGTERM');
      renameSync(member.dataDir, `${member.dataDir}.moved`);
      await startsInVain(cluster, member);
      const repair = async () => {
        member.wipe();
        renameSync(`${member.dataDir}.moved`, member.dataDir);
        member.start(cluster.members);
      };
      return { about: [member], repair };
    },
  },
  'old-copy': {
    story: 'A follower is started with an older copy of its data directory.',
    cause: 'member-data-lost',
    async stage(cluster) {
      const [leader, member] = await cluster.start(3);
      cpSync(member.dataDir, `${member.dataDir}.copy`, { recursive: true });
      for (let i = 0; i < 3; i++) await cluster.write(member);
      await member.stop();
      member.wipe();
      renameSync(`${member.dataDir}.copy`, member.dataDir);
      await startsInVain(cluster, member);
      return { about: [member], repair: () => cluster.replace(member, leader) };
    },
  },
  'wal-damaged': {
    story: 'One byte changes in the WAL of a follower.',
    cause: 'wal-corrupt',
    async stage(cluster) {
      const [leader, member] = await cluster.start(3);
      await damageWal(cluster, member);
      return { about: [member], repair: () => cluster.replace(member, leader) };
    },
  },
  'wal-damaged-no-quorum': {
    story: 'One follower is stopped, and one byte changes in the WAL of the other.',
    cause: 'wal-corrupt',
    async stage(cluster) {
      const [leader, member, stopped] = await cluster.start(3);
      await stopped.stop('SIGTERM');
      await damageWal(cluster, member);
      const repair = async () => {
        stopped.start(cluster.members);
        await cluster.replace(member, leader);
      };
      return { about: [member], repair };
    },
  },
  'only-wal-damaged': {
    story: 'One byte changes in the WAL of the only member. Its database holds writes that the last backup lacks.',
    cause: 'wal-corrupt',
    async stage(cluster) {
      const [member] = await cluster.start(1);
      await damageWal(cluster, member);
      const repair = async () => {
        const copy = join(cluster.folder, 'copy.db');
        cpSync(join(member.dataDir, 'member/snap/db'), copy);
        await member.restore(copy, [member], '--skip-hash-check');
        member.start([member]);
      };
      return { about: [member], repair };
    },
  },
  'database-damaged': {
    story: 'Both meta pages of a follower’s database are overwritten.',
    cause: 'database-damaged',
    async stage(cluster) {
      const [leader, member] = await cluster.start(3);
      await damageDatabase(cluster, member);
      return { about: [member], repair: () => cluster.replace(member, leader) };
    },
  },
  'quota-reached': {
    story: 'One key is overwritten until the database reaches its quota.',
    cause: 'no-space',
    async stage(cluster) {
      const [member] = await cluster.start(1, { 'quota-backend-bytes': '2000000' });
      while (await member.tryCall('kv/put', { key: base64('large'), value: base64('x'.repeat(200_000)) })) await sleep(150);
      const repair = async () => {
        await member.ctl('compact', '--physical', /"revision":(\d+)/.exec(await member.ctl('endpoint', 'status', '-w=json'))?.[1] ?? '');
        await member.ctl('defrag');
        await member.ctl('alarm', 'disarm');
      };
      return { about: [], repair };
    },
  },
  removed: {
    story: 'A running follower is removed.',
    cause: 'membership-changed',
    async stage(cluster) {
      const [leader, member] = await cluster.start(3);
      await cluster.remove(member, leader);
      await member.exited();
      await sleep(3_000);
      return { about: [member] };
    },
  },
  'removed-and-started': {
    story: 'A stopped follower is removed, and then started with its old data.',
    cause: 'member-removed',
    async stage(cluster) {
      const [leader, member] = await cluster.start(3);
      await member.stop('SIGTERM');
      await cluster.remove(member, leader);
      await startsInVain(cluster, member, member.identityFlags(cluster.all));
      return { about: [member], repair: () => addAgain(cluster, [member], leader) };
    },
  },
  'wrong-token': {
    story: 'One member of a new cluster is started with another token.',
    cause: 'cluster-id-mismatch',
    async stage(cluster) {
      const [first, second, odd] = [await cluster.create(), await cluster.create(), await cluster.create()];
      cluster.members = cluster.all;
      for (const member of [first, second]) member.start(cluster.all);
      odd.start(cluster.all, { 'initial-cluster-token': 'other' });
      await cluster.write(first);
      await sleep(2_000);
      return { about: [odd], repair: () => cluster.replace(odd, first) };
    },
  },
  ...MISTAKES,
  ...STORAGE,
  ...SEQUENCES,
};
