/** `etcd` command lines: flags, static bootstrap and discovery. */
import { expect, test } from 'vitest';
import { emptyLab, startedLab, type TestLab } from '../conformance/lab.testkit.ts';

const THREE = '--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380';
const printed = (lab) =>
  lab.run.frames.flatMap(({ facts }) => facts.flatMap((fact) => (fact.type === 'Printed' ? fact.text : []))).join('');

test('a line restarts the member with its flags, and a later restart keeps them', () => {
  const lab = startedLab();
  lab.ok(1, 'etcdctl put a 1');
  expect(lab.ok(2, 'etcd --quota-backend-bytes=$((16*1024*1024))')).toBe(
    'etcd: started n2, member 5aa594b5d9b66c42 of cluster 1242b29c6b6a43aa, data directory n2.etcd\n',
  );
  expect(lab.ok(2, 'etcdctl get a; etcdctl endpoint status')).toMatch(/^a\n1\n.*17 MB/);
  expect(lab.run.head.nodes.map(({ incarnation }) => incarnation)).toEqual([1, 2, 1]);
  lab.crash(2);
  lab.act({ type: 'restart', node: 2 });
  expect(lab.node(2).server?.database.quota).toBe(16_777_216);
  lab.ok(2, 'etcd --auto-compaction-retention=1');
  expect(lab.serverOf(2)?.config).toMatchObject({ quota: 0, autoCompaction: { mode: 'periodic', retention: 3_600_000 } });
});

test('timing, pre-vote and the snapshot count reach the Raft core', () => {
  const lab = startedLab();
  lab.ok(3, 'etcd --heartbeat-interval 500 -election-timeout=5000 --pre-vote=false --snapshot-count=5');
  lab.ok(3, 'for i in 1 2 3 4 5; do etcdctl put a $i; done');
  expect(lab.node(3).durable.snapshot.index).toBeGreaterThan(0);
  expect(lab.node(1).durable.snapshot.index).toBe(0);
  lab.ok(1, `etcdctl move-leader ${lab.idOf(3)}`);
  lab.crash(1, 2);
  lab.elapse(4_000);
  expect(lab.roles[2]).toBe('leader');
  lab.elapse(17_000);
  expect(lab.roles[2]).toBe('candidate');
});

test('revision mode compacts every five minutes, by flag and by cluster option', () => {
  const [flagged, optioned] = [startedLab({ voters: 1 }), startedLab({ voters: 1, compactionRevisions: 2 })];
  flagged.ok(1, 'etcd --auto-compaction-mode=revision --auto-compaction-retention=2');
  for (const lab of [flagged, optioned]) {
    lab.ok(1, 'for i in 1 2 3 4 5; do etcdctl put a $i; done');
    lab.elapse(301_000);
    expect(lab.node(1).server).toMatchObject({ revision: 6, compacted: 4 });
  }
});

test.each([
  ['etcd --max-wals=3', '--max-wals is not simulated'],
  ['ETCD_WAL_DIR=x etcd', 'ETCD_WAL_DIR is not simulated'],
  ['etcd --advertise-client-urls unix://n1:2379', 'Unix sockets are not simulated'],
  ['etcd --auth-token=jwt', 'authentication is not simulated'],
  ['etcd --enable-v2', 'the v2 API is not simulated'],
  ['etcd --discovery https://discovery.etcd.io/abc', 'v2 discovery is not simulated'],
  ['etcd --snapshot-count=many', 'invalid value "many" for --snapshot-count'],
  ['etcd --election-timeout=300', 'should be at least as 5 times'],
  ['etcd --auto-compaction-mode=revision --auto-compaction-retention=1h', 'expected a number of revisions'],
  ['etcd start', "'start' is not a valid flag"],
  ['etcd --data-dir x --initial-cluster n2=http://n2:2380', 'couldn\'t find local name "n1"'],
  ['etcd --data-dir x --initial-cluster-state existing', 'cannot fetch cluster info'],
  ['etcdctl --user root:secret get a', '--user: users, roles and authentication are not simulated'],
  ['etcdctl --cacert ca.crt get a', '--cacert: TLS is not simulated'],
  ['ETCDCTL_CERT=a.crt etcdctl get a', '--cert: TLS is not simulated'],
  ['ETCDCTL_API=2 etcdctl get a', 'the v2 API is not simulated'],
  ['curl https://localhost:2379/health', 'TLS is not simulated'],
])('%s is refused, and the member keeps running', (line, message) => {
  const lab = startedLab({ voters: 1 });
  expect(lab.fails(1, line)).toContain(message);
  expect(lab.node(1)).toMatchObject({ health: 'up', incarnation: 1 });
});

test('static bootstrap elects a leader once a majority has started', () => {
  const lab = emptyLab(3);
  lab.ok(1, `etcd ${THREE}`);
  expect(lab.fails(1, 'etcdctl put a 1')).toContain('deadline exceeded');
  expect(lab.roles).toEqual(['pre-candidate', 'off', 'off']);
  lab.ok(2, `etcd ${THREE}`);
  lab.ok(2, 'etcdctl put a 1');
  lab.ok(3, `etcd ${THREE}`);
  expect(lab.ok(3, 'etcdctl get a')).toBe('a\n1\n');
});

test('members with different tokens do not form a cluster', () => {
  const lab = emptyLab(3);
  for (const node of [1, 2]) lab.ok(node, `etcd ${THREE} --initial-cluster-token t${node}`);
  lab.elapse(6_000);
  expect(lab.leader).toBe(0);
});

const infra = (node: number) =>
  `etcd --name infra${node - 1} --initial-advertise-peer-urls http://10.0.1.1${node}:2380 --listen-peer-urls http://10.0.1.1${node}:2380 ` +
  `--listen-client-urls http://10.0.1.1${node}:2379,http://127.0.0.1:2379 --advertise-client-urls http://10.0.1.1${node}:2379`;

test('members may have other names and addresses than their machines', () => {
  const lab = emptyLab(3);
  const cluster = `--initial-cluster ${[1, 2, 3].map((node) => `infra${node - 1}=http://10.0.1.1${node}:2380`).join(',')}`;
  expect(lab.fails(2, `${infra(1)} ${cluster}`)).toContain('belongs on the machine n1');
  for (const node of [1, 2, 3]) lab.ok(node, `${infra(node)} ${cluster}`);
  lab.elapse(4_000);
  expect(lab.ok(1, 'etcdctl --endpoints 10.0.1.13:2379 endpoint health --cluster').match(/is healthy/g)).toHaveLength(3);
});

const DISCOVER = '--discovery-endpoints http://n5:2379 --discovery-token t';

function withRegistry(): TestLab {
  const lab = emptyLab(5);
  lab.ok(5, 'etcd && etcdctl put /_etcd/registry/t/_config/size 3');
  return lab;
}

test.each([
  ['machine names', () => 'etcd'],
  ['other names', infra],
])('with discovery and %s, members wait for the expected number, and one too many is refused', (_, command) => {
  const lab = withRegistry();
  const waiting = [4, 1].map((node) => lab.begin(node, `${command(node)} ${DISCOVER}`));
  lab.elapse(3_000);
  expect(waiting.map(({ stdout }) => stdout.includes('2 of 3 members have registered; waiting'))).toEqual([true, true]);
  expect(lab.roles).toEqual(['off', 'off', 'off', 'off', 'leader']);
  lab.ok(2, `${command(2)} ${DISCOVER}`);
  lab.ok(2, 'etcdctl put a 1');
  expect(lab.fails(3, `${command(3)} ${DISCOVER}`)).toBe('etcd: discovery: cluster is full\n');
  expect(lab.ok(4, 'etcdctl get a')).toBe('a\n1\n');
  expect(lab.ok(5, 'etcdctl get a')).toBe('');
  expect(lab.node(1).conf.voters).toEqual([1, 2, 4]);
  // A restart needs no discovery service.
  lab.crash(5);
  lab.ok(1, `${command(1)} ${DISCOVER}`);
});

test('discovery fails without a size, and Ctrl-C ends its wait', () => {
  const lab = withRegistry();
  expect(lab.fails(1, `etcd ${DISCOVER}x`)).toBe('etcd: discovery: size key not found\n');
  expect(lab.type(1, `etcd ${DISCOVER}`, 1_000)).toMatchObject({ exit: 1, stderr: 'etcd: discovery was interrupted\n' });
  expect(lab.type(1, 'pkill etcd').exit).toBe(1);
});

test('interactive commands take the next typed lines as their input', () => {
  const lab = startedLab();
  const [watch, txn] = [lab.begin(2, 'etcdctl watch -i'), lab.begin(1, 'etcdctl txn --interactive')];
  lab.elapse(1_000);
  lab.begin(2, 'watch a');
  lab.elapse(100);
  for (const line of ['version("a") = "0"', '', 'put a new\n', 'put a old', '']) lab.begin(1, line);
  lab.elapse(1_000);
  expect(txn).toMatchObject({ exit: 0, stdout: expect.stringMatching(/^compares:\n.*SUCCESS\n\nOK\n$/s) });
  expect(watch.stdout).toBe('PUT\na\nnew\n');
  lab.interrupt(watch);
  expect(lab.ok(2, 'echo free')).toBe('free\n');
});

test('the commands of kubeadm’s manifests found a cluster and join it, each with one note about certificates', () => {
  const lab = emptyLab(2);
  const certificates = ['cert-file', 'key-file', 'trusted-ca-file'].map((flag) => `--${flag}=/pki/a --peer-${flag}=/pki/b`).join(' ');
  const command = (
    n,
    members,
  ) => `etcd --advertise-client-urls=https://10.0.0.${n}:2379 ${certificates} --client-cert-auth=true --data-dir=/var/lib/etcd \\
    --experimental-initial-corrupt-check=true --experimental-watch-progress-notify-interval=5s --feature-gates=InitialCorruptCheck=true \\
    --initial-advertise-peer-urls=https://10.0.0.${n}:2380 --initial-cluster=${members.map((m) => `cp${m}=https://10.0.0.${m}:2380`)} \\
    --listen-client-urls=https://127.0.0.1:2379,https://10.0.0.${n}:2379 --listen-metrics-urls=http://127.0.0.1:2381 \\
    --listen-peer-urls=https://10.0.0.${n}:2380 --name=cp${n} --peer-client-cert-auth=true --snapshot-count=10000`;
  expect(lab.ok(1, command(1, [1]))).toContain('started cp1');
  lab.ok(1, 'etcdctl put a 1 && etcdctl member add cp2 --peer-urls=https://10.0.0.2:2380');
  expect(lab.ok(2, `${command(2, [1, 2])} --initial-cluster-state=existing`)).toContain('started cp2');
  expect(lab.ok(2, 'etcdctl get a && etcdctl endpoint health --cluster')).toContain('a\n1\n');
  expect(printed(lab).match(/note: certificates are not simulated/g)).toHaveLength(2);
});

test('a replaced member that is started as new gets a note', () => {
  const lab = startedLab();
  const id = lab.idOf(3);
  lab.elapse(6_000);
  lab.ok(3, 'pkill etcd; rm -rf n3.etcd');
  lab.ok(1, `etcdctl member remove ${id}`);
  expect(lab.fails(3, `etcd ${THREE}`)).toContain('already been bootstrapped');
  expect(printed(lab)).toContain('exit as removed');
});

test('a copy of a data directory keeps the cluster from before it was forced', () => {
  const lab = startedLab();
  lab.ok(1, 'etcdctl put a 1');
  lab.crash(2, 3);
  lab.ok(1, 'pkill etcd && cp -r n1.etcd n1.copy && etcd --force-new-cluster && etcdctl put a 2 && etcd && etcdctl get a');
  lab.ok(1, 'etcd --data-dir n1.copy');
  lab.act({ type: 'restart', node: 2 });
  lab.elapse(5_000);
  expect(lab.ok(1, 'etcdctl put b 1 && etcdctl get a')).toBe('OK\na\n1\n');
});
