/**
 * Applies the monitors to each etcd cluster of a run separately. A restore or --force-new-cluster founds a new cluster with a log of its own,
 * and Raft promises nothing about how it relates to the old one.
 */
import type { DataIdentity, NodeInput, NodeOutput } from '#node';
import type { NodeId } from '#raft';
import type { NodeView } from '../frame.ts';
import { initialNodeView } from '../loop/machine.ts';
import type { ClusterSetup } from '../setup.ts';
import type { Finding, ViewOf } from './monitor.ts';
import { Monitors } from './monitors.ts';

interface Cluster {
  /** From 1, in the order of founding. */
  readonly number: number;
  readonly lineage: string;
  readonly monitors: Monitors;
  /** The member ID of each data directory that has belonged to the cluster. */
  readonly directories: Map<string, string>;
  /** The backups that its members were restored from. */
  readonly backups: Set<string>;
  /** The last view of each machine that has given up its data directory of this cluster. */
  readonly departed: Map<NodeId, NodeView>;
}

const NO_FINDINGS: readonly Finding[] = [];

export class Clusters {
  private readonly setup: ClusterSetup;
  private readonly viewOf: ViewOf;
  private readonly clusters: Cluster[] = [];
  private readonly current: ({ readonly directory: string; readonly cluster: Cluster } | undefined)[] = [];

  constructor(setup: ClusterSetup, viewOf: ViewOf) {
    this.setup = setup;
    this.viewOf = viewOf;
  }

  /** The number of the cluster whose data the machine has. */
  numberOf(node: NodeId): number | undefined {
    return this.current[node]?.cluster.number;
  }

  /** Whether two machines have the same cluster ID but different histories, as after restoring one backup twice. Nothing keeps them apart. */
  areConfused(a: NodeId, b: NodeId): boolean {
    const [one, other] = [this.current[a]?.cluster, this.current[b]?.cluster];
    return one !== other && one !== undefined && one.lineage === other?.lineage;
  }

  check(before: NodeView, after: NodeView, input: NodeInput, output: NodeOutput): readonly Finding[] {
    const hasMoved = output.host !== undefined && output.host.data?.directory !== this.current[after.id]?.directory;
    if (hasMoved) this.move(before, output.host?.data);
    const isShellEvent = before.health !== 'up' && input.type !== 'start' && input.type !== 'disk';
    const cluster = this.current[after.id]?.cluster;
    if (cluster === undefined || isShellEvent) return NO_FINDINGS;
    const findings = cluster.monitors.check(hasMoved ? initialNodeView(after.id) : before, after, input, output);
    // Raft gives equal tables only to members that start from equal ones.
    return cluster.backups.size > 1 ? findings.filter(({ property }) => property !== 'same-table') : findings;
  }

  private move(before: NodeView, data: DataIdentity | undefined): void {
    const { id } = before;
    // Like a lost disk, it still counts for the quorums that it was part of.
    this.current[id]?.cluster.departed.set(id, { ...before, faults: { ...before.faults, lost: true } });
    this.current[id] = data && { directory: data.directory, cluster: this.clusterOf(data) };
    this.current[id]?.cluster.departed.delete(id);
    this.current[id]?.cluster.monitors.forget(id);
  }

  /** A second data directory for the same member means that its cluster is being founded again. */
  private clusterOf({ directory, lineage, member, backup }: DataIdentity): Cluster {
    const known = this.clusters.find(({ directories }) => directories.has(directory));
    if (known !== undefined) return known;
    const latest = this.clusters.findLast((cluster) => cluster.lineage === lineage);
    const cluster = latest === undefined || [...latest.directories.values()].includes(member) ? this.found(lineage) : latest;
    cluster.directories.set(directory, member);
    if (backup !== undefined) cluster.backups.add(backup);
    return cluster;
  }

  private found(lineage: string): Cluster {
    const number = this.clusters.length + 1;
    const departed = new Map<NodeId, NodeView>();
    const viewOf: ViewOf = (node) => (this.numberOf(node) === number ? this.viewOf(node) : departed.get(node));
    const cluster = {
      number,
      lineage,
      monitors: new Monitors(this.setup, viewOf),
      directories: new Map(),
      backups: new Set<string>(),
      departed,
    };
    this.clusters.push(cluster);
    return cluster;
  }
}
