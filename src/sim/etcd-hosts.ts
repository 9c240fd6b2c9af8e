/** Tracks which etcd process listens on which machine, and tells each machine which of them it can connect to. */
import type { HostInput, HostOutput, Listener } from '#node';
import type { NodeId } from '#raft';
import type { VirtualTime } from './command.ts';
import type { LinkView } from './frame.ts';
import type { Machine } from './machine.ts';
import type { Network } from './network/network.ts';

export class EtcdHosts {
  private readonly network: Network;
  private readonly machines: readonly Machine[];
  private readonly listeners: (Listener | undefined)[] = [];
  /** The machines that have been told the current listeners. */
  private readonly informed = new Set<NodeId>();
  private links: readonly LinkView[] | undefined;

  constructor(network: Network, machines: readonly Machine[]) {
    this.network = network;
    this.machines = machines;
  }

  inputFor(machine: Machine, time: VirtualTime): HostInput {
    if (this.links !== this.network.changedLinks) this.informed.clear();
    this.links = this.network.changedLinks;
    const listeners = this.informed.has(machine.id) ? undefined : this.reachableFrom(machine.id);
    this.informed.add(machine.id);
    return { ticks: machine.takeHostTicks(), time, machines: this.machines.length, listeners };
  }

  /** `host` is undefined after a crash. */
  settle(machine: Machine, host: HostOutput | undefined): void {
    const { id } = machine;
    machine.hasShell = host !== undefined;
    const listener = host === undefined ? null : host.listener;
    if (host === undefined) this.informed.delete(id);
    if (listener === undefined || (listener === null && this.listeners[id] === undefined)) return;
    this.listeners[id] = listener ?? undefined;
    this.informed.clear();
  }

  /** A connection needs both directions of a link. */
  private reachableFrom(node: NodeId): readonly Listener[] {
    const isOpen = (other: NodeId) => other !== node && !this.network.on(node, other).cut && !this.network.on(other, node).cut;
    return this.listeners.flatMap((listener) => (listener !== undefined && isOpen(listener.node) ? [listener] : []));
  }
}
