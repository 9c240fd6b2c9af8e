/** Backups, restores and --force-new-cluster. The lab fails a test at any violation of Raft. */
import { expect, test } from 'vitest';
import { startedLab, type TestLab } from '../conformance/lab.testkit.ts';

const THREE = '--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380';
const VALUES = 'etcdctl get --prefix "" --print-value-only';

/** n1 has a backup with the first of two writes. */
function backedUp(): TestLab {
  const lab = startedLab();
  lab.ok(1, 'etcdctl put a kept && etcdctl snapshot save backup.db && etcdctl put b late');
  return lab;
}

function restoreAll(lab: TestLab, directory: string, flags = ''): void {
  for (const node of [1, 2, 3])
    lab.ok(node, `pkill etcd; scp n1:backup.db . && etcdutl snapshot restore backup.db --data-dir ${directory} ${THREE} ${flags}`);
  for (const node of [1, 2, 3]) lab.ok(node, `etcd --data-dir ${directory}`);
}

test('a backup is a file that survives a crash, but not the loss of its disk', () => {
  const lab = backedUp();
  lab.crash(1);
  expect(lab.ok(1, 'ls')).toBe('backup.db\nn1.etcd\n');
  expect(JSON.parse(lab.ok(1, 'etcdutl snapshot status backup.db -w json'))).toMatchObject({ revision: 2, totalKey: 1, version: '3.6.0' });
  expect(lab.ok(1, 'etcdutl --write-out=table snapshot status backup.db')).toContain('TOTAL KEYS');
  lab.act({ type: 'lose-disk', node: 1 });
  expect(lab.fails(1, 'etcdutl snapshot status backup.db')).toBe('Error: open backup.db: no such file or directory\n');
});

test('a backup that was not written is not reported as saved', () => {
  const lab = startedLab();
  lab.crash(2);
  expect(lab.fails(1, 'etcdctl --endpoints n2:2379 snapshot save a.db')).toContain('deadline exceeded');
  expect(lab.fails(1, 'etcdctl --endpoints n1:2379,n3:2379 snapshot save a.db')).toContain('one selected node');
  expect(lab.fails(1, 'etcdctl snapshot save n1.etcd')).toContain('Is a directory');
  lab.act({ type: 'disk-capacity', node: 1, bytes: 0 });
  expect(lab.fails(1, 'etcdctl snapshot save a.db')).toContain('No space left on device');
  expect(lab.ok(1, 'ls')).toBe('n1.etcd\n');
});

test('after the quorum is lost for good, all three machines restore one backup and form a new cluster', () => {
  const lab = backedUp();
  lab.destroy(2, 3);
  lab.fails(1, 'etcdctl put c 1');
  restoreAll(lab, 'restored', '--initial-cluster-token second');
  expect(lab.ok(3, `etcdctl put c new && ${VALUES}`)).toBe('OK\nkept\nnew\n');
  expect(lab.run.head.nodes.map(({ cluster }) => cluster)).toEqual([2, 2, 2]);
  lab.crash(2);
  lab.act({ type: 'restart', node: 2 });
  expect(lab.ok(2, VALUES)).toBe('kept\nnew\n');
  expect(lab.run.head.violations).toEqual([]);
});

test('a restore may give the members new names and addresses', () => {
  const lab = backedUp();
  const cluster = '--initial-cluster m1=http://host1:2380,m2=http://host2:2380,m3=http://host3:2380';
  for (const node of [1, 2, 3]) {
    const [peer, client] = [`http://host${node}:2380`, `http://host${node}:2379`];
    lab.ok(
      node,
      `scp n1:backup.db . && etcdutl snapshot restore backup.db --name m${node} ${cluster} --initial-advertise-peer-urls ${peer}`,
    );
    lab.ok(node, `etcd --name m${node} --listen-client-urls ${client} --advertise-client-urls ${client} --listen-peer-urls ${peer}`);
  }
  expect(lab.ok(1, `${VALUES} --endpoints host3:2379`)).toBe('kept\n');
  expect(lab.ok(1, 'curl -s host2:2380/members')).toContain('"name":"m3"');
});

test('one backup can be restored twice, and the old data directories still start', () => {
  const lab = backedUp();
  for (const directory of ['first', 'second']) {
    restoreAll(lab, directory);
    expect(lab.ok(2, `etcdctl put ${directory} ${directory} && ${VALUES}`)).toBe(`OK\nkept\n${directory}\n`);
  }
  for (const node of [1, 2, 3]) lab.ok(node, `etcd --data-dir n${node}.etcd`);
  expect(lab.ok(2, `${VALUES} --command-timeout=20s`)).toBe('kept\nlate\n');
  expect(lab.run.head.violations).toEqual([]);
});

test('a restored member does not talk to the old cluster, and can grow', () => {
  const lab = backedUp();
  lab.ok(1, 'etcdutl snapshot restore backup.db --data-dir alone --bump-revision 1000 --mark-compacted && etcd --data-dir alone');
  expect(lab.ok(1, 'etcdctl get b -w json')).toContain('"revision":1002');
  expect(lab.fails(1, 'etcdctl get a --rev 2')).toContain('compacted');
  expect(lab.ok(2, VALUES)).toBe('kept\nlate\n');
  lab.ok(1, 'etcdctl member add n4 --peer-urls http://n4:2380');
  lab.act({ type: 'add-machine' });
  expect(lab.ok(4, `${VALUES} --command-timeout=20s`)).toBe('kept\n');
});

test('--force-new-cluster keeps the writes that the member had applied, even after a power cut, and the others are removed', () => {
  const lab = backedUp();
  const id = lab.idOf(1);
  lab.crash(1, 2, 3);
  lab.ok(1, 'etcd --force-new-cluster');
  expect(lab.ok(1, VALUES)).toBe('kept\nlate\n');
  expect(lab.ok(1, 'etcdctl member list')).toBe(`${id}, started, n1, http://n1:2380, http://n1:2379, false\n`);
  lab.act({ type: 'restart', node: 2 });
  lab.elapse(2_500);
  expect(lab.node(2).failure).toEqual({ code: 'member-removed' });
  lab.ok(1, 'etcdctl member add n2 --peer-urls http://n2:2380');
  lab.ok(2, 'mv n2.etcd n2.old && etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380 --initial-cluster-state existing');
  expect(lab.ok(2, VALUES)).toBe('kept\nlate\n');
  lab.crash(1);
  lab.act({ type: 'restart', node: 1 });
  expect(lab.ok(1, 'etcdctl member list --command-timeout=20s').match(/, started/g)).toHaveLength(2);
});

test('--force-new-cluster drops what was never committed', () => {
  const lab = backedUp();
  lab.destroy(2, 3);
  lab.fails(1, 'etcdctl put c uncommitted');
  expect(lab.ok(1, `etcd --force-new-cluster >/dev/null && ${VALUES}`)).toBe('kept\nlate\n');
});

test.each([
  ['etcdutl snapshot restore backup.db', 'data-dir "n1.etcd" not empty'],
  ['etcdutl snapshot restore n1.etcd/member/info/member --data-dir x', 'invalid database'],
  ['etcdutl snapshot restore backup.db --data-dir x --bump-revision 5', '--mark-compacted required'],
  [`etcdutl snapshot restore backup.db --name n2 --initial-advertise-peer-urls http://n2:2380 ${THREE}`, 'belongs on the machine n2'],
  ['etcdutl snapshot restore backup.db --data-dir r --name x', `couldn't find local name "x" in the initial cluster configuration`],
  ['etcdutl snapshot restore backup.db --data-dir r --wal-dir w', '--wal-dir is not simulated'],
  ['etcdutl defrag', 'etcdutl defrag is not simulated'],
  ['rm -rf n1.etcd', 'stop it first'],
  ['rm n1.etcd', 'Is a directory'],
  ['cat backup.db', 'cat: backup.db: Is a binary file'],
  ['cat n1.etcd', 'cat: n1.etcd: Is a directory'],
  ['wc -c backup.db', 'wc: backup.db: Is a binary file'],
  ['cat nothing', 'No such file'],
  ['rm nothing', 'No such file'],
  ['mv backup.db n1.etcd/member/snap/db', 'as a whole'],
  ['scp backup.db n9:', 'Could not resolve hostname n9'],
  ['scp n2:backup.db .', 'No such file'],
])('%s fails', (line, message) => {
  const lab = backedUp();
  expect(lab.fails(1, line)).toContain(message);
  expect(lab.ok(1, 'ls')).toBe('backup.db\nn1.etcd\n');
});

test('scp reaches a machine whose member is down, but not across a partition', () => {
  const lab = backedUp();
  lab.crash(2);
  lab.ok(1, 'scp backup.db root@n2:/tmp/');
  expect(lab.ok(2, 'cp /tmp/backup.db copy.db; ls /tmp copy.db')).toBe('backup.db\ncopy.db\n');
  lab.act({ type: 'partition', groups: [[1, 3]] });
  expect(lab.fails(1, 'scp backup.db n2:')).toContain('Connection timed out');
});
