import { expect } from 'vitest';
import type { NodeId } from '#raft';
import { type ClusterSetup, type NodeView, roleOf } from '#sim';
import { ETCD_CLUSTER, Lab, settle } from './lab.ts';

export class TestLab extends Lab {
  node(id: NodeId): NodeView {
    return this.run.head.nodes[id - 1] ?? expect.unreachable();
  }

  get roles(): readonly string[] {
    return this.run.head.nodes.map(roleOf);
  }

  /** Returns the standard output of a command line that must succeed. */
  ok(node: NodeId, line: string): string {
    const { stdout, stderr, exit } = this.type(node, line);
    expect(exit, `${line}\n${stderr}`).toBe(0);
    return stdout;
  }

  /** Returns the standard error of a command line that must fail. */
  fails(node: NodeId, line: string): string {
    const { stdout, stderr, exit } = this.type(node, line);
    expect(exit, `${line}\n${stdout}`).not.toBe(0);
    return stderr;
  }

  idOf(node: NodeId): string {
    return this.serverOf(node)?.config.id.toString(16) ?? expect.unreachable();
  }

  crash(...nodes: readonly NodeId[]): void {
    for (const node of nodes) this.act({ type: 'crash', node });
  }

  destroy(...nodes: readonly NodeId[]): void {
    this.crash(...nodes);
    for (const node of nodes) this.act({ type: 'lose-disk', node });
  }
}

/** A cluster led by n1, old enough to accept membership changes. */
export function startedLab(setup: Partial<ClusterSetup> = {}): TestLab {
  const lab = new TestLab({ ...ETCD_CLUSTER, ...setup });
  settle(
    lab,
    lab.run.head.nodes.map(({ id }) => id),
  );
  lab.elapse(5_000);
  return lab;
}

/** Machines on which no member runs yet. */
export function emptyLab(machines: number): TestLab {
  return new TestLab({ ...ETCD_CLUSTER, voters: machines, manualStart: true });
}
