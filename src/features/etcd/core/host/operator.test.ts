/** An operator who types recovery commands in any order may lose data, but must not make a node panic or be blamed on Raft. */
import { expect, test } from 'vitest';
import { Random } from '#raft';
import type { Command } from '#sim';
import { startedLab, type TestLab } from '../conformance/lab.testkit.ts';

const THREE = '--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380';
const SEEDS = 6;
const STEPS = 30;

function commandsAt(node: number, other: number, step: number): readonly Command[] {
  const lines = [
    `etcdctl put k${step} v`,
    `etcdctl put k${step} v`,
    'etcdctl snapshot save a.db',
    `scp n${other}:a.db .`,
    `etcdutl snapshot restore a.db --data-dir d${step} ${THREE} && etcd --data-dir d${step}`,
    `etcdutl snapshot restore a.db --data-dir d${step} && etcd --data-dir d${step}`,
    `etcd --data-dir n${node}.etcd ${THREE}`,
    `etcd --data-dir d${step} ${THREE} --initial-cluster-state existing`,
    'etcd --force-new-cluster',
    'etcd --snapshot-count 3 --snapshot-catchup-entries 1',
    `pkill etcd; rm -rf n${node}.etcd`,
    `etcdctl member remove $(etcdctl member list | grep n${other}:2380 | cut -d, -f1)`,
    `etcdctl member add n${other} --peer-urls http://n${other}:2380`,
  ];
  return [
    ...lines.map((line): Command => ({ type: 'run', node, line })),
    { type: 'crash', node },
    { type: 'restart', node },
    { type: 'lose-disk', node },
    { type: 'cut', from: node, to: other, both: true },
    { type: 'heal-all' },
  ];
}

function panics(lab: TestLab): readonly unknown[] {
  const isExcused = lab.run.head.nodes.some(({ faults }) => faults.beyondModel);
  return isExcused ? [] : lab.run.head.nodes.flatMap(({ failure }) => (failure?.code === 'assumption-broken' ? [failure] : []));
}

test.each(Array.from({ length: SEEDS }, (_, i) => i + 1))('seed %i', (seed) => {
  const random = new Random(seed);
  const lab = startedLab();
  lab.ok(1, 'etcdctl snapshot save a.db && scp a.db n2: && scp a.db n3:');
  for (let step = 0; step < STEPS; step++) {
    const node = 1 + random.below(3);
    const commands = commandsAt(node, 1 + ((node + random.below(2)) % 3), step);
    // The lab throws at any violation that no fault explains.
    lab.act(commands[random.below(commands.length)] ?? expect.unreachable());
    lab.elapse([0, 30, 300, 3_000, 6_000][random.below(5)] ?? 0);
    expect(panics(lab), `step ${step}`).toEqual([]);
  }
});
