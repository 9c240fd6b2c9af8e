/** Whole etcd members on the machines of the simulation: what is typed at them, and what the log, the network and time make of it. */

import { expect, test } from 'vitest';
import { type Command, DEFAULT_SETUP, LocalRun, leaderOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';

const SETUP = { ...DEFAULT_SETUP, voters: 3, electionTick: 1_000, heartbeatTick: 100, preVote: true, checkQuorum: true, etcd: true };

/** A cluster whose members have all said who they are. */
function cluster(setup: Partial<typeof SETUP> = {}): Lab {
  const lab = new Lab(new LocalRun({ ...SETUP, ...setup }, 1, WITH_PROGRAMS));
  lab.wait(5);
  return lab;
}

class Lab {
  readonly run: LocalRun;

  constructor(run: LocalRun) {
    this.run = run;
  }

  wait(seconds: number): void {
    for (const end = this.run.head.time + seconds * 1_000_000; this.run.head.time < end && this.run.step() !== undefined;);
  }

  get leader(): number {
    return leaderOf(this.run.head)?.id ?? 0;
  }

  get follower(): number {
    return this.leader === 1 ? 2 : 1;
  }

  act(command: Command): void {
    this.run.act(command);
  }

  /** What is printed at that member until `seconds` later. */
  type(node: number, line: string, seconds = 1): string {
    const from = this.run.frames.length;
    this.act({ type: 'run', node, line });
    this.wait(seconds);
    return this.printed(node, from);
  }

  printed(node: number, from: number): string {
    return this.run.frames
      .slice(from)
      .filter(({ event }) => 'node' in event && event.node === node)
      .flatMap(({ facts }) => facts)
      .map((fact) => (fact.type === 'Printed' ? fact.text : ''))
      .join('');
  }
}

test('what is put at one member is read at another, and is etcd’s own entry in every log', () => {
  const lab = cluster();
  expect(lab.type(lab.follower, 'etcdctl put a 1')).toBe('OK\n');
  expect(lab.type(lab.leader, 'etcdctl get a')).toBe('a\n1\n');
  expect(lab.run.head.nodes.map(({ pairs }) => pairs.get('a'))).toEqual(['1', '1', '1']);
  expect(lab.run.head.violations).toEqual([]);
});

test('a variable of one line is known in the next', () => {
  const lab = cluster();
  lab.type(1, 'KEY=a');
  expect(lab.type(1, 'etcdctl put $KEY 2 && etcdctl get $KEY')).toBe('OK\na\n2\n');
});

test('a terminal with 64 commands under way starts no other until one of them has ended', () => {
  const lab = cluster();
  for (let i = 0; i < 64; i++) lab.act({ type: 'run', node: 1, line: 'etcdctl watch a' });
  expect(lab.type(1, 'echo late')).toBe('sh: 1: Cannot fork\n');
  lab.act({ type: 'interrupt', node: 1, job: 7 });
  lab.wait(1);
  expect(lab.type(1, 'echo now')).toBe('now\n');
});

test('every member answers for itself, and one that is cut off is not reached', () => {
  const lab = cluster();
  const ask = 'etcdctl --endpoints=n1:2379,n2:2379,n3:2379 endpoint health --command-timeout=1s';
  expect(lab.type(lab.leader, ask, 3).match(/is healthy/g)).toHaveLength(3);
  lab.act({ type: 'crash', node: lab.follower });
  const said = lab.type(lab.leader, ask, 3);
  expect(said.match(/is healthy/g)).toHaveLength(2);
  expect(said).toContain(`n${lab.follower}:2379 is unhealthy`);
});

test('a lease ends by the leader’s clock and takes its keys with it, on every member', () => {
  const lab = cluster();
  const [, id] = /lease (\w+) granted/.exec(lab.type(lab.follower, 'etcdctl lease grant 2')) ?? [];
  lab.type(lab.follower, `etcdctl put a 1 --lease=${id}`);
  expect(lab.run.head.nodes.map(({ pairs }) => pairs.size)).toEqual([1, 1, 1]);
  lab.wait(4);
  expect(lab.run.head.nodes.map(({ pairs }) => pairs.size)).toEqual([0, 0, 0]);
});

test('a watch goes on until Ctrl-C, and tells what others write', () => {
  const lab = cluster();
  const from = lab.run.frames.length;
  lab.type(1, 'etcdctl watch a');
  lab.type(2, 'etcdctl put a 5');
  expect(lab.printed(1, from)).toBe('PUT\na\n5\n');
  lab.act({ type: 'interrupt', node: 1, job: 1 });
  lab.wait(1);
  expect(lab.run.frames.slice(from).flatMap(({ facts }) => facts)).toContainEqual({ type: 'JobEnded', job: 1, exit: -1 });
});

test('a member that was down too long gets a snapshot with the whole store, and a restart goes on from its disk', () => {
  const lab = cluster({ snapshotEvery: 10, catchUpEntries: 2 });
  const away = lab.follower;
  lab.act({ type: 'crash', node: away });
  lab.type(lab.leader, 'for i in 1 2 3 4 5 6 7 8 9 10 11 12; do etcdctl put k$i $i; done', 5);
  lab.act({ type: 'restart', node: away });
  lab.wait(3);
  expect(lab.run.frames.flatMap(({ facts }) => facts).some(({ type }) => type === 'SnapshotInstalled')).toBe(true);
  expect(lab.type(away, 'etcdctl get k --prefix --keys-only | grep k | wc -l')).toBe('12\n');
  const [first, ...others] = [1, 2, 3].map((node) => lab.type(node, 'etcdctl endpoint hashkv').split(', ')[1]);
  expect(others).toEqual([first, first]);
  expect(lab.run.head.violations).toEqual([]);
});

test('a value written by a button is written in etcd, and read there', () => {
  const lab = cluster();
  lab.act({ type: 'request', node: 1, op: { type: 'put', key: 'x', value: '7' } });
  lab.wait(1);
  lab.act({ type: 'request', node: 2, op: { type: 'get', key: 'x' } });
  lab.wait(1);
  expect(lab.run.head.calls.map(({ result }) => result)).toMatchObject([
    { ok: true, value: null },
    { ok: true, value: '7' },
  ]);
  expect(lab.type(3, 'etcdctl get x')).toBe('x\n7\n');
});

test('a member is added by etcdctl, starts on an empty disk, and takes part', () => {
  const lab = cluster();
  expect(lab.type(lab.leader, 'etcdctl member add n4 --peer-urls=http://n4:2380', 8)).toContain('ETCD_NAME="n4"');
  lab.act({ type: 'add-machine' });
  lab.wait(4);
  lab.type(4, 'etcdctl put joined yes');
  expect(lab.type(1, 'etcdctl get joined')).toBe('joined\nyes\n');
  expect(lab.type(1, 'etcdctl member list').match(/started, n\d/g)).toHaveLength(4);
  expect(lab.run.head.violations).toEqual([]);
});

test('the same run again has the same hashes', () => {
  const play = () => {
    const lab = cluster();
    lab.type(2, 'etcdctl put a 1; etcdctl lease grant 5; etcdctl endpoint status --cluster', 3);
    return lab.run.head.hash;
  };
  expect(play()).toBe(play());
});
