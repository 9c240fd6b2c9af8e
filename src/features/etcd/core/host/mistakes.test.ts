/** Operators' mistakes have the results that they have on a real etcd 3.4. */
import { expect, test } from 'vitest';
import { extendEtcdHistory, readAt, storeHistoryOf } from '../../view/index.ts';
import { emptyLab, startedLab } from '../conformance/lab.testkit.ts';

const THREE = '--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380';

test.each([
  ['127.0.0.1:2379', 'n1:2379', { local: true, remote: false }],
  ['0.0.0.0:2379', 'n1:2379', { local: true, remote: true }],
  ['0.0.0.0:3379', 'n1:2379', { local: false, remote: false }],
  ['10.0.0.1:2379', '10.0.0.1:2379', { local: false, remote: true }],
  ['10.0.0.9:2379', '10.0.0.1:2379', { local: false, remote: false }],
  ['10.0.0.1:2379,http://127.0.0.1:2379', '10.0.0.1:2379', { local: true, remote: true }],
])('a member that listens on %s and advertises %s is reached: %j', (listen, advertise, reached) => {
  const lab = emptyLab(2);
  lab.ok(1, `etcd --listen-client-urls http://${listen} --advertise-client-urls http://${advertise}`);
  lab.elapse(3_000);
  const [local, remote] = [lab.type(1, 'etcdctl put a 1'), lab.type(2, `etcdctl --endpoints ${advertise} put a 1`)];
  expect({ local: local.exit === 0, remote: remote.exit === 0 }).toEqual(reached);
});

test.each(['127.0.0.1:2380', '0.0.0.0:2390'])(
  'members that listen for peers on %s form a cluster only with one that can be reached',
  (listen) => {
    const serves = (wrong: readonly number[]) => {
      const lab = emptyLab(3);
      for (const node of [1, 2, 3]) lab.ok(node, `etcd ${THREE} ${wrong.includes(node) ? `--listen-peer-urls http://${listen}` : ''}`);
      lab.elapse(5_000);
      return [1, 2, 3].map((node) => lab.type(node, 'etcdctl put a 1').exit === 0);
    };
    expect(serves([1, 2, 3])).toEqual([false, false, false]);
    expect(serves([1])).toEqual([true, true, true]);
  },
);

test('a member cannot listen on the address of another machine', () => {
  expect(emptyLab(2).fails(1, 'etcd --listen-peer-urls http://n2:2380')).toContain('bind: cannot assign requested address');
});

test('members that are restored from different backups form one cluster, and disagree', () => {
  const lab = startedLab();
  lab.ok(1, 'etcdctl put a monday; etcdctl snapshot save old.db; etcdctl put a friday; etcdctl snapshot save new.db');
  for (const node of [1, 2, 3])
    lab.ok(node, `pkill etcd; scp n1:${node === 3 ? 'old' : 'new'}.db b.db; etcdutl snapshot restore b.db --data-dir r ${THREE}`);
  for (const node of [1, 2, 3]) lab.ok(node, 'etcd --data-dir r');
  lab.elapse(4_000);
  lab.ok(3, 'etcdctl endpoint health && etcdctl put b new');
  expect([1, 2, 3].map((node) => lab.ok(node, 'etcdctl get a --print-value-only'))).toEqual(['friday\n', 'friday\n', 'monday\n']);
  expect(new Set(lab.ok(1, 'etcdctl endpoint hashkv --cluster').match(/, \d+/g)).size).toBeGreaterThan(1);
  expect(lab.run.head.violations).toEqual([]);
  const history = extendEtcdHistory(undefined, (number) => lab.run.frames[number] ?? expect.unreachable(), lab.run.head.number);
  const shown = [1, 3].map((id) =>
    readAt(storeHistoryOf(history, lab.node(id))?.writes ?? [], lab.node(id).server?.revision ?? 0).join(' '),
  );
  expect(shown).toEqual(['a,friday b,new', 'a,monday b,new']);
});

test('a learner cannot be forced into a new cluster, and its data still starts afterwards', () => {
  const lab = emptyLab(2);
  lab.ok(1, 'etcd; sleep 6; etcdctl member add n2 --learner --peer-urls http://n2:2380');
  lab.ok(2, 'etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380 --initial-cluster-state existing; sleep 2');
  lab.ok(1, 'pkill etcd');
  expect(lab.fails(2, 'etcd --force-new-cluster')).toContain('panic: removed all voters');
  expect(lab.fails(2, 'etcdctl put a 1')).toContain('context deadline exceeded');
  lab.ok(2, 'etcd');
});
