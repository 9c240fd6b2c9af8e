/** Members that are added, removed and replaced, and members that start without a quorum. */
import { expect, test } from 'vitest';
import { startedLab, TestLab } from '../conformance/lab.testkit.ts';
import { ETCD_CLUSTER } from '../conformance/lab.ts';

const TIMED_OUT = 'Error: context deadline exceeded\n';

test('a removed member exits, serves nothing, and exits again after a restart', () => {
  const lab = startedLab();
  lab.ok(1, `etcdctl put door open; etcdctl member remove ${lab.idOf(3)}; etcdctl put door shut`);
  lab.elapse(2_500);
  expect(lab.node(3)).toMatchObject({ health: 'stopped', failure: { code: 'member-removed' } });
  expect(lab.fails(1, 'etcdctl --endpoints=n3:2379 get door --consistency=s')).toBe(TIMED_OUT);
  expect(lab.fails(3, 'etcd')).toContain('permanently removed');
  lab.elapse(1_500);
  expect(lab.roles).toEqual(['leader', 'follower', 'stopped']);
});

test('a member that missed its removal exits when it reaches a peer again', () => {
  const lab = startedLab();
  const id = lab.idOf(3);
  lab.act({ type: 'partition', groups: [[1, 2]] });
  lab.ok(1, `etcdctl member remove ${id}`);
  lab.elapse(3_000);
  expect(lab.node(3).health).toBe('up');
  lab.act({ type: 'heal-all' });
  lab.elapse(2_500);
  expect(lab.node(3).failure).toEqual({ code: 'member-removed' });
});

test('a member that has just returned cannot be removed until its connection has stood for five seconds', () => {
  const withReturned = (faithful) => {
    const lab = startedLab({ faithful });
    const removal = `etcdctl member remove ${lab.idOf(3)}`;
    lab.act({ type: 'crash', node: 3 });
    lab.elapse(1_000);
    lab.act({ type: 'restart', node: 3 });
    lab.elapse(2_000);
    return { lab, removal };
  };
  const { lab, removal } = withReturned(true);
  expect(lab.fails(1, removal)).toContain('unhealthy cluster');
  lab.elapse(4_000);
  expect(lab.ok(1, removal)).toContain('removed from cluster');
  expect(withReturned(undefined).lab.ok(1, removal)).toContain('removed from cluster');
});

test('a leader that removes itself answers before it exits', () => {
  const lab = startedLab();
  expect(lab.ok(1, `etcdctl member remove ${lab.idOf(1)}`)).toContain('removed from cluster');
  lab.elapse(4_000);
  expect(lab.node(1).health).toBe('stopped');
  expect(lab.ok(2, 'etcdctl put a 1')).toBe('OK\n');
});

test('a member that was added with a wrong peer URL cannot join, and a cluster of one loses its quorum', () => {
  const lab = startedLab({ voters: 1 });
  lab.ok(1, 'etcdctl member add n2 --peer-urls=http://n2:9999');
  lab.act({ type: 'add-machine' });
  lab.elapse(3_000);
  expect(lab.node(2).failure).toEqual({
    code: 'cannot-join',
    etcd: 'error validating peerURLs: the cluster has no member at http://n2:2380',
  });
  expect(lab.fails(1, 'etcdctl put a 1')).toBe(TIMED_OUT);
});

test.each([
  ['removed and added again', 'etcdctl member remove $ID; etcdctl member add n4 --learner --peer-urls=http://n4:2380'],
  ['updated', 'etcdctl member update $ID --peer-urls=http://n4:2380'],
])('a machine joins once its wrong URL is %s', (_, repair) => {
  const lab = startedLab();
  lab.ok(1, 'etcdctl member add n4 --learner --peer-urls=http://n44:2381');
  lab.act({ type: 'add-machine' });
  lab.elapse(1_000);
  expect(lab.node(4).health).toBe('stopped');
  lab.ok(1, `ID=$(etcdctl member list | grep unstarted | cut -d, -f1); ${repair}`);
  lab.elapse(2_000);
  expect(lab.ok(1, 'etcdctl member list')).toContain(', started, n4, http://n4:2380');
});

test('a member with a lost disk cannot come back under its ID, but its machine can replace it', () => {
  const lab = startedLab();
  const id = lab.idOf(3);
  const cluster = '--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380';
  lab.ok(1, 'etcdctl put a 1');
  lab.destroy(3);
  expect(lab.fails(3, `etcd ${cluster}`)).toBe(`etcd: member ${id} has already been bootstrapped\n`);
  expect(lab.fails(3, `etcd ${cluster} --initial-cluster-state existing`)).toContain('remove it and add it again');
  const variables = lab.ok(1, `etcdctl member remove ${id} && etcdctl member add n3 --peer-urls=http://n3:2380`).match(/^ETCD_.*/gm) ?? [];
  lab.ok(3, `${variables.join('\n')}\netcd`);
  expect(lab.ok(3, 'etcdctl get a')).toBe('a\n1\n');
  expect(lab.idOf(3)).not.toBe(id);
  lab.crash(1);
  lab.elapse(4_000);
  expect(lab.ok(3, 'etcdctl put a 2')).toBe('OK\n');
});

test('the successor of the only founder does not elect itself from the start of the log', () => {
  const lab = startedLab({ voters: 1, maxSizePerMsg: 1, maxInflightMsgs: 1 });
  lab.ok(1, 'etcdctl member add n2 --peer-urls=http://n2:2380');
  lab.act({ type: 'add-machine' });
  lab.elapse(8_000);
  lab.ok(2, `etcdctl member remove ${lab.idOf(1)}`);
  lab.elapse(5_000);
  lab.ok(2, 'etcdctl member add n1 --learner --peer-urls=http://n1:2380');
  lab.ok(1, 'rm -r n1.etcd; etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380 --initial-cluster-state existing');
  lab.until(() => lab.node(1).applied > 0);
  lab.act({ type: 'partition', groups: [] });
  expect(lab.node(1).conf.voters).toEqual([1]);
  lab.elapse(5_000);
  expect(lab.roles).toEqual(['follower', 'leader']);
  lab.act({ type: 'heal-all' });
  lab.elapse(3_000);
  expect(lab.roles).toEqual(['learner', 'leader']);
});

test('founding learners serve, and a joint change by a scenario replaces a member', () => {
  const lab = startedLab({ learners: 1 });
  expect(lab.ok(1, 'etcdctl member list')).toContain('started, n4, http://n4:2380, http://n4:2379, true');
  lab.act({ type: 'add-machine' });
  const changes = [
    { type: 'ConfChangeRemoveNode', nodeId: 3 },
    { type: 'ConfChangeAddNode', nodeId: 5 },
  ] as const;
  lab.act({ type: 'conf-change', node: 1, changes, transition: 'ConfChangeTransitionAuto', v1: false });
  lab.elapse(4_000);
  expect(lab.roles).toEqual(['leader', 'follower', 'stopped', 'learner', 'follower']);
  expect(lab.ok(5, 'etcdctl put a 1')).toBe('OK\n');
});

test('a member that restarts without a quorum serves no client until it has one', () => {
  const lab = startedLab();
  lab.ok(1, 'etcdctl put a 1');
  lab.crash(1, 2, 3);
  lab.act({ type: 'restart', node: 1 });
  expect(lab.fails(1, 'etcdctl get a --consistency=s')).toBe(TIMED_OUT);
  lab.act({ type: 'restart', node: 2 });
  expect(lab.ok(1, 'etcdctl get a --consistency=s --command-timeout=20s')).toBe('a\n1\n');
});

test('concurrent large puts all succeed', () => {
  const lab = startedLab();
  const puts = [1, 2, 3].map((node) => lab.begin(node, `head -c 400000 /dev/zero | etcdctl put key${node}`));
  lab.elapse(1_000);
  expect(puts.map(({ stdout }) => stdout)).toEqual(['OK\n', 'OK\n', 'OK\n']);
});

test('the first command of a new cluster can fill its quota', () => {
  const lab = new TestLab({ ...ETCD_CLUSTER, quotaBytes: 1_048_576 });
  lab.elapse(50);
  const { stdout, stderr } = lab.type(1, 'while head -c 100000 /dev/zero | etcdctl put big; do :; done');
  expect(stdout).toMatch(/^(OK\n){4,}$/);
  expect(stderr).toContain('database space exceeded');
});

test('etcdctl gives up after five seconds while the disk of its own machine hangs', () => {
  const lab = startedLab();
  lab.act({ type: 'flush-latency', node: 2, micros: 10_000_000 });
  const start = lab.now;
  expect(lab.fails(2, 'etcdctl put a 1')).toBe(TIMED_OUT);
  expect(Math.floor((lab.now - start) / 1_000)).toBe(5);
});

test('defragmentation takes time, and the member serves nothing meanwhile', () => {
  const lab = startedLab({ voters: 1 });
  lab.ok(1, 'for i in 1 2 3 4 5 6 7 8; do head -c 1000000 /dev/zero | etcdctl put k$i; done');
  const defrag = lab.begin(1, 'etcdctl defrag');
  lab.elapse(80);
  const start = lab.now;
  lab.ok(1, 'etcdctl get a --consistency=s');
  expect(lab.now - start).toBeGreaterThan(100);
  expect(defrag.stdout).toMatch(/took [1-9]\d\dms/);
});
