/** The connections of a machine to the etcd processes on other machines. Times are in milliseconds of the machine's clock. */
import type { Listener } from '#node';
import type { NodeId } from '#raft';

interface Connection {
  /** A new connection to the same machine has another ID. */
  readonly id: number;
  readonly since: number;
  readonly listener: Listener;
}

export class Connections {
  listeners: readonly Listener[] = [];
  private open = new Map<NodeId, Connection>();
  private lastId = 0;

  /** Returns the machines to which a connection has ended. */
  update(listeners: readonly Listener[], now: number): readonly NodeId[] {
    const before = this.open;
    this.listeners = listeners;
    this.open = new Map();
    for (const listener of listeners) {
      const known = before.get(listener.node);
      const kept = known?.listener.life === listener.life ? known : { id: ++this.lastId, since: now };
      this.open.set(listener.node, { ...kept, listener });
    }
    return [...before].flatMap(([node, { id }]) => (this.idOf(node) === id ? [] : [node]));
  }

  idOf(node: NodeId): number | undefined {
    return this.open.get(node)?.id;
  }

  to(node: NodeId): Connection | undefined {
    return this.open.get(node);
  }
}
