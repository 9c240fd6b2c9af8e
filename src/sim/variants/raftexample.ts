/** The HTTP API of etcd's sample application. No response waits for a commit, so the run has no calls. */
import type { NodeId } from '#raft';
import type { Command, FrameNumber } from '../command.ts';
import type { Frame } from '../frame.ts';

/** One request with its response. */
export interface HttpExchange {
  readonly frame: FrameNumber;
  readonly node: NodeId;
  readonly method: 'PUT' | 'GET' | 'POST' | 'DELETE';
  /** The key or the member's id, without the slash. */
  readonly path: string;
  /** The value that a PUT sent or a GET found. */
  readonly value?: string | undefined;
  /** 0: there is no response, because an earlier proposal waits for a leader and the API cannot pass this one on. */
  readonly status: 200 | 204 | 404 | 0;
  /** The frame in which such a wait has ended: with 204, or without a response because the node has stopped. */
  readonly endedIn?: FrameNumber;
  /** For a stale GET: a node that had already applied a later value. */
  readonly newerAt?: NodeId | undefined;
}

/** Returns false for the clients' commands that the API lacks. */
export function isRaftexampleCommand(command: Command): boolean {
  if (command.type === 'request') return command.op.type === 'put' || command.op.type === 'get';
  return command.type !== 'write-every';
}

/** Returns the latest exchange as of this frame. `latest` is that of the frame before. */
export function latestExchange(frame: Frame, latest: HttpExchange | undefined): HttpExchange | undefined {
  const exchange = httpExchangeOf(frame);
  if (exchange !== undefined) {
    const own = frame.nodes[exchange.node - 1]?.heldProposals?.filter(({ type }) => type !== 'message') ?? [];
    return exchange.status === 204 && own.length > 1 ? { ...exchange, status: 0 } : exchange;
  }
  if (latest?.status !== 0 || latest.endedIn !== undefined) return latest;
  const node = frame.nodes[latest.node - 1];
  if (node?.heldProposals !== undefined) return latest;
  return { ...latest, status: node?.health === 'up' ? 204 : 0, endedIn: frame.number };
}

/** Returns the exchange that the frame's command stands for, if any. */
function httpExchangeOf({ number: frame, event, nodes }: Frame): HttpExchange | undefined {
  if (event.type !== 'command' || event.note !== undefined) return undefined;
  const { command, node } = event;
  if (command.type === 'conf-change') {
    const [change, another] = command.changes;
    if (change === undefined || another !== undefined) return undefined;
    const exchange = { frame, node, path: `${change.nodeId}`, status: 204 } as const;
    if (change.type === 'ConfChangeAddNode') return { ...exchange, method: 'POST' };
    return change.type === 'ConfChangeRemoveNode' ? { ...exchange, method: 'DELETE' } : undefined;
  }
  const asked = nodes[node - 1];
  if (command.type !== 'request' || asked === undefined) return undefined;
  const { op } = command;
  if (op.type === 'put') return { frame, node, method: 'PUT', path: op.key, value: op.value, status: 204 };
  const value = asked.pairs.get(op.key);
  const newest = nodes.reduce((best, each) => (each.health === 'up' && each.applied > best.applied ? each : best), asked);
  const newerAt = newest.pairs.get(op.key) === value ? undefined : newest.id;
  return { frame, node, method: 'GET', path: op.key, value, status: value === undefined ? 404 : 200, newerAt };
}
