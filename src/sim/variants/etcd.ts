/** The additional steps for a cluster of etcd servers. Each machine is then a host, with a terminal that can start and stop its server. */
import type { HostInput, NodeInput, NodeOutput, PeerMessage } from '#node';
import { assert } from '#raft';
import type { NodeView } from '../frame.ts';
import { acknowledge, applyOutput } from '../loop/apply-event.ts';
import type { ClusterState } from '../loop/cluster-state.ts';
import type { Machine } from '../loop/machine.ts';
import { Clusters } from '../monitors/clusters.ts';
import type { Finding } from '../monitors/monitor.ts';
import type { SimEvent } from '../world-types.ts';
import { EtcdHosts } from './etcd-hosts.ts';
import { EtcdNetwork } from './etcd-network.ts';

/**
 * Owns the hosts' connections and the safety monitors. An operator can found several etcd clusters on the same machines, for example by
 * restoring a backup, so each of those clusters is monitored separately.
 *
 * Invariant: the steps of `settleNode` keep their order, because events that are due together happen in the order in which they were queued.
 */
export class EtcdVariant {
  readonly #cluster: ClusterState;
  readonly #hosts: EtcdHosts;
  readonly #monitors: Clusters;

  constructor(cluster: ClusterState) {
    const { setup, network, machines } = cluster;
    assert(network instanceof EtcdNetwork, 'etcd servers have a network that can refuse certificates');
    this.#cluster = cluster;
    this.#hosts = new EtcdHosts(network, machines);
    this.#monitors = new Clusters(setup, (node) => machines[node - 1]?.view);
  }

  /** Adds the time and the reachable servers to the event's input. */
  addHostInput(event: SimEvent): void {
    const input: { host?: HostInput } | undefined = event.input;
    if (input !== undefined) input.host = this.#hosts.inputFor(this.#cluster.machine(event.node), event.time);
  }

  /** Applies a node's output, and returns the violations that the monitors find. */
  settleNode(event: SimEvent, output: NodeOutput): readonly Finding[] | undefined {
    const machine = this.#cluster.machine(event.node);
    const before = machine.view;
    this.#hosts.settle(machine, output.host, event.time);
    applyOutput(this.#cluster, event, output);
    this.#hosts.checkCertificates(event.time);
    acknowledge(this.#cluster, event, output);
    const findings = this.#monitors.check(before, machine.view, event.input as NodeInput, output);
    this.#settleHost(machine, before, event, output);
    return findings;
  }

  #settleHost(machine: Machine, before: NodeView, { input, time }: SimEvent, { host }: NodeOutput): void {
    const { id } = machine;
    const wantsStart = host?.wantsStart === true;
    if (wantsStart && !machine.isStartRequested) this.#cluster.queue.push(time, id, { type: 'boot', isRequested: true });
    machine.isStartRequested = wantsStart;
    const clusterNumber = this.#monitors.numberOf(id);
    if (clusterNumber !== machine.view.cluster) machine.view = { ...machine.view, cluster: clusterNumber };
    // A crash also ends the terminal. If the terminal still runs, the server has exited in an orderly way.
    const hasExited = machine.view.health === 'down' && host !== undefined && (before.health === 'up' || before.hasExited);
    if (hasExited) machine.view = { ...machine.view, hasExited };
    // An `etcd` command can put a new member on a machine whose disk was lost.
    if (machine.view.faults.lost && machine.view.health === 'up') machine.setFaults({ lost: false });
    // Raft promises nothing once members of different clusters take each other for peers.
    const isRaftMessage = input?.type === 'message' && input.message.type !== 'gRPC';
    if (isRaftMessage && this.#monitors.areConfused(id, input.message.from)) machine.setFaults({ beyondModel: true });
  }
}

/** A terminal gets the responses to its calls even while no etcd server runs on its machine. */
export function isForShell({ hasShell }: Machine, message: PeerMessage): boolean {
  return message.isForShell === true || (hasShell && message.type === 'gRPC');
}
