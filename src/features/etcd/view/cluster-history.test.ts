/** The store of a recovered cluster, and the acknowledged writes that it has lost. */
import { expect, test } from 'vitest';
import type { Frame } from '#sim';
import { startedLab, type TestLab } from '../core/conformance/lab.testkit.ts';
import { extendEtcdHistory, readAt, terminalAt } from './index.ts';

const historyOf = ({ run }: TestLab) => extendEtcdHistory(undefined, (number) => run.frames[number] as Frame, run.head.number);

function shown(lab: TestLab, frame = lab.run.head.number) {
  const { cluster = 0, server } = lab.node(1);
  const history = historyOf(lab).clusters.get(cluster) ?? expect.unreachable();
  const lost = history.recoveryAt(frame)?.lost.flatMap(({ changes }) => changes.map(({ kv }) => kv.key));
  return { keys: readAt(history.writes, server?.revision ?? 0).map(([key]) => key), lost };
}

const restore = (directory: string) => `etcdutl snapshot restore a.db --data-dir ${directory} && etcd --data-dir ${directory}`;

test('a restore loses the writes that were acknowledged after the backup, and no others are listed', () => {
  const lab = startedLab();
  lab.ok(1, 'etcdctl put kept 1 && etcdctl snapshot save a.db');
  lab.ok(2, 'etcdctl put typed 1');
  lab.act({ type: 'request', node: 3, op: { type: 'put', key: 'button', value: '1' } });
  lab.elapse(500);
  // This write is committed, but its member crashes before it can answer.
  lab.begin(3, 'etcdctl put unanswered 1');
  lab.until(() => lab.node(1).pairs.has('unanswered'));
  lab.crash(3);
  expect(shown(lab)).toEqual({ keys: ['button', 'kept', 'typed', 'unanswered'], lost: undefined });
  lab.ok(1, `${restore('first')} && etcdctl put new 1`);
  expect(shown(lab)).toEqual({ keys: ['kept', 'new'], lost: ['typed', 'button'] });
  lab.ok(1, restore('second'));
  expect(shown(lab)).toEqual({ keys: ['kept'], lost: ['new'] });
});

test('--force-new-cluster loses what its member had missed, and what the old cluster acknowledges later', () => {
  const lab = startedLab();
  lab.ok(1, 'etcdctl put kept 1');
  lab.act({ type: 'partition', groups: [[2, 3]] });
  lab.elapse(5_000);
  lab.ok(2, 'etcdctl put missed 1');
  lab.ok(1, 'etcd --force-new-cluster');
  const forced = lab.run.head.number;
  lab.ok(2, 'etcdctl put later 1');
  expect(shown(lab, forced).lost).toEqual(['missed']);
  expect(shown(lab)).toEqual({ keys: ['kept'], lost: ['missed', 'later'] });
});

test('forcing a cluster from an empty directory loses the writes of the earlier one', () => {
  const lab = startedLab();
  lab.ok(1, 'etcdctl put order paid');
  lab.ok(1, 'etcd --name cp1 --data-dir empty --initial-cluster cp1=http://n1:2380 --initial-advertise-peer-urls http://n1:2380');
  lab.elapse(3_000);
  lab.ok(1, 'etcd --data-dir empty --force-new-cluster');
  expect(shown(lab)).toEqual({ keys: [], lost: ['order'] });
});

test('a terminal knows when a command reads input, and that a crash ends its commands', () => {
  const lab = startedLab({ voters: 1 });
  const terminal = () => terminalAt(historyOf(lab).told, 1, lab.run.head.number);
  lab.begin(1, 'etcdctl watch -i');
  lab.elapse(200);
  lab.begin(1, 'watch a');
  expect(terminal()).toMatchObject({ isReading: true, running: [1], parts: [{ kind: 'command' }, { kind: 'input', text: 'watch a' }] });
  lab.crash(1);
  expect(terminal()).toMatchObject({ isReading: false, running: [] });
});
