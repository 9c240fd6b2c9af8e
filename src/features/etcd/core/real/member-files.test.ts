/** Snapshot files and member directories that a real etcd makes open with the keys, revisions and leases that it reports. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { memoryFile } from './bbolt.testkit.ts';
import type { ReadableFile } from './files.ts';
import { defaultRevision, listKeys } from './listing.ts';
import { isSegment } from './log.ts';
import { type MemberFiles, openMemberFiles } from './member-files.ts';
import { eventually, RealMember, skipsRealEtcd, temporaryFolder } from './real-etcd.testkit.ts';

const SLOW = { timeout: 300_000 };

function filesAt(path: string): ReadableFile[] {
  if (statSync(path).isFile()) return [memoryFile(basename(path), readFileSync(path))];
  return readdirSync(path)
    .filter((name) => !name.endsWith('.tmp'))
    .flatMap((name) => filesAt(join(path, name)));
}

interface State {
  readonly revision: number;
  readonly keys: readonly string[];
  readonly leases: readonly string[];
}

async function stateOf({ store = expect.unreachable() }: MemberFiles, revision = store.revision): Promise<State> {
  const { keys } = await listKeys(store, { revision, prefix: '', limit: 10_000, valueBytes: 2_000_000 });
  return {
    revision: store.revision,
    keys: keys.map((kv) => [kv.key, kv.value, kv.createRevision, kv.modRevision, kv.version, kv.lease].join(' ')),
    leases: store.leases.map(({ id, ttl }) => `${id} ${ttl}`).sort(),
  };
}

type Fields = Readonly<Record<string, string>>;

async function realState(member: RealMember, revision = 0): Promise<State> {
  const { header, kvs = [] } = await member.call<{ header: Fields; kvs?: Fields[] }>('kv/range', {
    key: 'AA==',
    range_end: 'AA==',
    revision,
  });
  const { leases = [] } = await member.call<{ leases?: Fields[] }>('lease/leases', {});
  const granted = await Promise.all(leases.map((lease) => member.call<Fields>('lease/timetolive', lease)));
  return {
    revision: Number(header.revision),
    keys: kvs.map((kv) =>
      [atob(kv.key ?? ''), atob(kv.value ?? ''), kv.create_revision, kv.mod_revision, kv.version, kv.lease ?? 0].join(' '),
    ),
    leases: granted.map(({ ID, grantedTTL }) => `${ID} ${grantedTTL}`).sort(),
  };
}

/** Random writes of every kind. Some are refused, such as a put with a revoked lease. */
async function write(member: RealMember, random: Random, count: number): Promise<void> {
  const key = () => btoa(`k\xff${random.below(6)}/${random.below(12)}`);
  const value = () => btoa(random.below(10) === 0 ? 'x'.repeat(random.below(20_000)) : `${random.below(2)}`);
  const lease = () => 1 + random.below(5);
  const put = () => ({ key: key(), value: value(), lease: random.below(3) === 0 ? lease() : 0 });
  const prefix = (group: number) => ({ key: btoa(`k\xff${group}/1`), range_end: btoa(`k\xff${group}0`) });
  const txn = (compare: object) => ({
    compare: [compare],
    success: [{ request_put: put() }],
    failure: [{ request_delete_range: { key: key() } }],
  });
  const requests: (() => readonly [string, object])[] = [
    () => ['kv/put', { key: key(), ignore_value: true }],
    () => ['kv/deleterange', random.below(3) === 0 ? prefix(random.below(6)) : { key: key() }],
    () => ['kv/txn', txn({ key: key(), target: 'VALUE', value: value() })],
    () => ['kv/txn', txn({ ...prefix(random.below(6)), target: 'VERSION', result: 'LESS', version: 3 })],
    () => (random.below(3) === 0 ? ['lease/revoke', { ID: lease() }] : ['lease/grant', { ID: lease(), TTL: 3_000 + random.below(9) }]),
  ];
  for (let i = 0; i < count; i++) {
    const [path, request] = requests[random.below(10)]?.() ?? ['kv/put', put()];
    await member.call(path, request).catch((error: Error) => expect(error.message).toMatch(/not found|already exists/));
  }
}

test('a restored member has the store of its database, and an unknown one without it', async () => {
  const recorded = (path: string) => filesAt(fileURLToPath(new URL(`recorded-restored/${path}`, import.meta.url)));
  const pairs = async (files: readonly ReadableFile[]) => {
    const { revision, keys } = await stateOf(await openMemberFiles(files));
    return [revision, ...keys.map((line) => line.split(' ', 2).join('='))];
  };
  expect(await pairs(recorded('backup.db'))).toEqual([5, 'city=Bern']);
  expect(await pairs(recorded('member'))).toEqual([7, 'after=restore', 'city=Bern', 'result=kept']);
  expect(await pairs(recorded(''))).toEqual([7, 'after=restore', 'city=Bern', 'result=kept']);
  expect(await openMemberFiles(recorded('member/wal'))).toMatchObject({ limitation: 'restored', store: undefined, log: { writes: [] } });
  expect(await openMemberFiles([...recorded('member/wal'), ...recorded('backup.db')])).toMatchObject({ limitation: 'foreign' });
  const cut = await openMemberFiles(recorded('member').map((file) => (file.name === 'db' ? { ...file, size: 9_000 } : file)));
  expect(cut).toMatchObject({ problems: [{ code: 'truncated', file: 'db' }], limitation: 'restored', store: undefined });
  await expect(openMemberFiles([...recorded('member'), ...recorded('member')])).rejects.toMatchObject({ problem: { code: 'two-members' } });
});

test.skipIf(skipsRealEtcd)('a snapshot, a crashed member, and a member restored from the snapshot', SLOW, async () => {
  const random = new Random(45);
  const member = await RealMember.create('first');
  await member.start();
  await write(member, random, 250);
  await member.call('kv/compaction', { revision: 60, physical: true });
  await write(member, random, 50);
  const backup = join(temporaryFolder(), 'backup.db');
  expect(await member.etcdctl(['snapshot', 'save', backup])).toMatchObject({ exit: 0 });
  const snapshot = await openMemberFiles(filesAt(backup));
  expect(snapshot).toMatchObject({ database: { isSnapshot: true, compacted: 60, members: [{ name: 'first' }] }, problems: [] });
  const saved = await realState(member);
  expect([saved.keys.length > 20, saved.leases.length > 1]).toEqual([true, true]);
  for (const revision of [60, 99, saved.revision]) expect(await stateOf(snapshot, revision)).toEqual(await realState(member, revision));

  await write(member, random, 50);
  const crashed = await realState(member);
  await member.stop('SIGKILL');
  const directory = await openMemberFiles(filesAt(member.dataDir));
  expect([directory.log?.isWhole, directory.limitation, await stateOf(directory)]).toEqual([true, undefined, crashed]);
  const cutLog = filesAt(member.dataDir).map((file) => (isSegment(file) ? { ...file, size: 2_001 } : file));
  expect(await openMemberFiles(cutLog)).toMatchObject({ limitation: 'ahead', problems: [{ code: 'damaged' }], store: { changes: [] } });

  const restored = await RealMember.create('second');
  expect(await restored.etcdctl(['snapshot', 'restore', backup, ...restored.identity()])).toMatchObject({ exit: 0 });
  await restored.start();
  await restored.stop('SIGTERM');
  const oldDatabase = filesAt(join(restored.dataDir, 'member/snap/db'));
  await restored.start();
  await write(restored, random, 150);
  const [last, earlier] = [await realState(restored), await realState(restored, saved.revision + 20)];
  await restored.stop('SIGKILL');
  const log = filesAt(join(restored.dataDir, 'member/wal'));
  // With the old database, all 150 requests are replayed.
  for (const files of [filesAt(restored.dataDir), [...oldDatabase, ...log]]) {
    const opened = await openMemberFiles(files);
    expect([opened.limitation, await stateOf(opened), await stateOf(opened, saved.revision + 20)]).toEqual([undefined, last, earlier]);
  }
  expect(await openMemberFiles(log)).toMatchObject({ limitation: 'restored', store: undefined });
  const otherDatabase = filesAt(join(member.dataDir, 'member/snap/db'));
  expect((await openMemberFiles([...otherDatabase, ...log])).store?.changes).toEqual([]);
});

test.skipIf(skipsRealEtcd)('a member whose old segments were purged', SLOW, async () => {
  const random = new Random(46);
  const member = await RealMember.create('purged');
  const flags = ['--snapshot-count=10', '--max-wals=1'];
  const [wal, db] = [join(member.dataDir, 'member/wal'), join(member.dataDir, 'member/snap/db')];
  await member.start(flags);
  await write(member, random, 60);
  const outdated = filesAt(db);
  // A failing comparison fills the log, which has segments of 64 MB, but not the database.
  const filler = `value("none") = "0"\n\nput none ${'x'.repeat(1_400_000)}\n\n\n`;
  const fill = async (segments: number) => {
    while (readdirSync(wal).filter((name) => Number.parseInt(name, 16) >= segments && isSegment({ name })).length === 0) {
      expect(await member.etcdctl(['txn'], filler)).toMatchObject({ stdout: 'FAILURE\n' });
    }
  };
  await fill(1);
  const unpurged = await openMemberFiles(filesAt(member.dataDir));
  expect(unpurged).toMatchObject({ limitation: undefined, log: { isShortened: true, isWhole: false } });
  expect(await stateOf(unpurged)).toEqual(await realState(member));
  await fill(2);
  await write(member, random, 40);
  await member.stop('SIGTERM');
  const recent = filesAt(db);
  // etcd purges when it starts, and then every 30 seconds.
  await member.start(flags);
  await eventually('the first segment is purged', () => !readdirSync(wal).some((name) => name.startsWith('0000000000000000-')));
  await write(member, random, 60);
  const real = await realState(member);
  await member.stop('SIGKILL');
  const log = filesAt(wal);
  for (const database of [filesAt(db), recent]) {
    const opened = await openMemberFiles([...database, ...log]);
    expect([opened.limitation, opened.problems, await stateOf(opened)]).toEqual([undefined, [], real]);
  }
  const last = log.filter(isSegment).slice(-1);
  expect(await openMemberFiles(last)).toMatchObject({ limitation: 'middle', store: undefined });
  expect(await openMemberFiles([...outdated, ...last])).toMatchObject({ limitation: 'gap', store: { changes: [] } });
});

test.skipIf(skipsRealEtcd)('with authentication on, writes that were denied are not shown by default', SLOW, async () => {
  const member = await RealMember.create('guarded');
  await member.start();
  const steps = ['put city Oslo', 'user add root:secret', 'user add guest:secret', 'user grant-role root root', 'auth enable'];
  for (const step of steps) await member.etcdctl(step.split(' '));
  expect((await member.etcdctl(['--user=guest:secret', 'del', 'city'])).stderr).toContain('permission denied');
  await member.stop('SIGTERM');
  const opened = await openMemberFiles(filesAt(member.dataDir));
  expect(await stateOf(opened, defaultRevision(opened.store ?? expect.unreachable()))).toMatchObject({
    keys: [expect.stringContaining('Oslo')],
  });
});
