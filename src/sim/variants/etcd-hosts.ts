/** Tracks which etcd process listens on which machine, and tells each machine which of them it can connect to. */
import type { HostInput, HostOutput, Listener } from '#node';
import type { NodeId } from '#raft';
import type { VirtualTime } from '../command.ts';
import type { LinkView } from '../frame.ts';
import type { Machine } from '../loop/machine.ts';
import type { EtcdNetwork } from './etcd-network.ts';
import type { RefusedLink } from './refusals.ts';

export class EtcdHosts {
  private readonly network: EtcdNetwork;
  private readonly machines: readonly Machine[];
  private readonly listeners: (Listener | undefined)[] = [];
  /** The machines that have been told the current listeners. */
  private readonly informed = new Set<NodeId>();
  private readonly closed = new Map<NodeId, NonNullable<HostInput['closed']>>();
  private links: readonly LinkView[] | undefined;
  private haveListenersChanged = false;

  constructor(network: EtcdNetwork, machines: readonly Machine[]) {
    this.network = network;
    this.machines = machines;
  }

  inputFor(machine: Machine, time: VirtualTime): HostInput {
    if (this.links !== this.network.changedLinks) this.informed.clear();
    this.links = this.network.changedLinks;
    const listeners = this.informed.has(machine.id) ? undefined : this.reachableFrom(machine.id);
    this.informed.add(machine.id);
    const separated = listeners && this.machines.flatMap(({ id }) => (id === machine.id || this.isOpen(machine.id, id) ? [] : [id]));
    const closed = this.closed.get(machine.id);
    this.closed.delete(machine.id);
    return { closed, ticks: machine.takeHostTicks(), time, machines: this.machines.length, listeners, separated };
  }

  /** `host` is undefined after a crash. */
  settle(machine: Machine, host: HostOutput | undefined, time: VirtualTime): void {
    const { id } = machine;
    machine.hasShell = host !== undefined;
    const listener = host === undefined ? null : host.listener;
    if (host === undefined) this.informed.delete(id);
    if (listener === undefined || (listener === null && this.listeners[id] === undefined)) return;
    for (const other of listener === null ? this.machines : []) {
      if (other.view.health === 'up' && !other.view.paused && this.isOpen(id, other.id))
        this.closed.set(other.id, [...(this.closed.get(other.id) ?? []), { node: id, time }]);
    }
    this.listeners[id] = listener ?? undefined;
    this.informed.clear();
    this.haveListenersChanged = true;
  }

  /** Follows the event's messages, so that those of a process that has just ended are still refused. */
  checkCertificates(time: VirtualTime): void {
    if (this.haveListenersChanged) this.network.refuse(this.refusedLinks(), time);
    this.haveListenersChanged = false;
  }

  /** Returns both directions of each pair of running members of one cluster in which a certificate is refused. */
  private refusedLinks(): readonly RefusedLink[] {
    const members = this.listeners.flatMap((listener) => (listener?.cluster === undefined ? [] : [listener]));
    if (members.every(({ allowedPeers }) => allowedPeers === undefined)) return [];
    const refusing = (own: Listener, peer: Listener): readonly NodeId[] =>
      own.allowedPeers?.includes(peer.node) === false ? [own.node] : [];
    return members.flatMap((from) =>
      members.flatMap((to) => {
        const refusedBy = [...refusing(from, to), ...refusing(to, from)];
        const arePeers = from !== to && from.cluster?.id === to.cluster?.id;
        return arePeers && refusedBy.length > 0 ? [{ from: from.node, to: to.node, refusedBy }] : [];
      }),
    );
  }

  /** A connection needs both directions of a link. */
  private isOpen(node: NodeId, other: NodeId): boolean {
    return other !== node && !this.network.on(node, other).cut && !this.network.on(other, node).cut;
  }

  private reachableFrom(node: NodeId): readonly Listener[] {
    return this.listeners.flatMap((listener) => (listener !== undefined && this.isOpen(node, listener.node) ? [listener] : []));
  }
}
