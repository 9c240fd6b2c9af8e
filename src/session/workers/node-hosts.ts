/**
 * Where each node of a run executes: in the page until it has been handed over, and in its own worker afterwards. A long search recalls it
 * to the page for a while. A node is a function of its inputs, so either host takes over by replaying the inputs that it has missed.
 */
import type { DiskPicture, MemoryHost, NodeConfig, NodeInput, NodeOutput } from '#node';
import type { NodeId } from '#raft';
import type { DiskFiles, MachineHost, NodePool } from './machines.ts';

/** The most inputs that a worker replays while its node's next event waits for it. A longer backlog is shortened first. */
const SHORT_BACKLOG = 50;

interface HostedNode {
  /** All inputs so far. */
  readonly journal: NodeInput[];
  readonly local: MemoryHost;
  /** Undefined before the first handover, and after a failed one. It waits while the node is recalled. */
  worker: MachineHost | undefined;
  /** How many inputs of the journal each host has had. */
  readonly handled: { local: number; worker: number };
}

/** `refused`: no worker can be started. `lost`: the worker failed while catching up. In both cases the node stays in the page. */
export type HandoverResult = 'done' | 'refused' | 'lost';

export class NodeHosts {
  readonly #configOf: (id: NodeId) => NodeConfig;
  readonly #createHost: (config: NodeConfig) => MemoryHost;
  /** Each node that has started is in one of these two, according to the host that answers for it. */
  readonly #inPage = new Map<NodeId, HostedNode>();
  readonly #inWorkers = new Map<NodeId, HostedNode>();
  /** The node whose worker is replaying the last part of the journal. Its inputs wait, so that the journal cannot grow. */
  #switch: { readonly id: NodeId; readonly done: Promise<unknown> } | undefined;
  #isClosed = false;

  constructor(configOf: (id: NodeId) => NodeConfig, createHost: (config: NodeConfig) => MemoryHost) {
    this.#configOf = configOf;
    this.#createHost = createHost;
  }

  /** Returns a node that still runs in the page, if there is one. */
  nextLocal(): NodeId | undefined {
    return this.#inPage.keys().next().value;
  }

  /** True if some node answers from its worker, or is about to. */
  hasWorkers(): boolean {
    return this.#inWorkers.size > 0 || this.#switch !== undefined;
  }

  /** Returns the in-page node that is to handle the input, and adds the input to its journal. */
  localFor(id: NodeId, input: NodeInput): MemoryHost {
    let node = this.#inPage.get(id);
    if (node === undefined) {
      node = { journal: [], local: this.#createHost(this.#configOf(id)), worker: undefined, handled: { local: 0, worker: 0 } };
      this.#inPage.set(id, node);
    }
    node.handled.local = node.journal.push(input);
    return node.local;
  }

  /** Returns undefined if the node's worker has failed. */
  async handle(id: NodeId, input: NodeInput): Promise<NodeOutput | undefined> {
    while (this.#switch?.id === id) await this.#switch.done;
    const node = this.#inWorkers.get(id);
    if (node === undefined) return this.localFor(id, input).handle(input);
    node.handled.worker = node.journal.push(input);
    return node.worker?.handle(input);
  }

  /** Moves one node to its worker. The in-page node keeps answering until the worker has caught up. Only one call may be pending. */
  async handOver(id: NodeId, pool: NodePool): Promise<HandoverResult> {
    const node = this.#inPage.get(id) as HostedNode;
    const { journal, handled } = node;
    if (node.worker === undefined) {
      handled.worker = journal.length;
      node.worker = await pool.bringUp(id, this.#configOf(id), [...journal]);
    }
    const { worker } = node;
    if (worker === undefined) return 'refused';
    const catchUp = async (): Promise<boolean> => {
      const backlog = journal.slice(handled.worker);
      handled.worker = journal.length;
      if (!this.#isClosed && (await replayOn(worker, backlog)) && !this.#isClosed) return true;
      worker.close();
      node.worker = undefined;
      return false;
    };
    if (journal.length - handled.worker > SHORT_BACKLOG && !(await catchUp())) return 'lost';
    const done = catchUp().then((isAlive): HandoverResult => {
      this.#switch = undefined;
      if (!isAlive) return 'lost';
      this.#inWorkers.set(id, node);
      this.#inPage.delete(id);
      return 'done';
    });
    this.#switch = { id, done };
    return done;
  }

  /**
   * Lets the in-page nodes replay up to `limit` of the inputs that their workers have handled. A node that has caught up runs in the page
   * again, until the next `handOver`. No input may be pending.
   */
  recall(limit: number): void {
    let left = limit;
    for (const [id, node] of this.#inWorkers) {
      const backlog = node.journal.slice(node.handled.local, node.handled.local + left);
      for (const input of backlog) node.local.handle(input);
      node.handled.local += backlog.length;
      left -= backlog.length;
      if (node.handled.local < node.journal.length) return;
      this.#inWorkers.delete(id);
      this.#inPage.set(id, node);
    }
  }

  /** Returns what the disks of the in-page nodes would hold after a power failure. */
  durableFiles(): ReadonlyMap<NodeId, DiskFiles> {
    return new Map([...this.#inPage].map(([id, { local }]) => [id, local.durableFiles()]));
  }

  /** Returns undefined unless the node has started and runs in the page. */
  pictureOf(id: NodeId): DiskPicture | undefined {
    return this.#inPage.get(id)?.local.picture();
  }

  /** Returns undefined unless the node has started and runs in the page. */
  diskOf(id: NodeId): MemoryHost['disk'] | undefined {
    return this.#inPage.get(id)?.local.disk;
  }

  /** Returns the durable files of a node; undefined if it has not started, or its worker cannot read them. */
  async filesOf(id: NodeId): Promise<DiskFiles | undefined> {
    return this.#inPage.get(id)?.local.durableFiles() ?? this.#inWorkers.get(id)?.worker?.files();
  }

  close(): void {
    this.#isClosed = true;
    for (const { worker } of [...this.#inWorkers.values(), ...this.#inPage.values()]) worker?.close();
    this.#inWorkers.clear();
  }
}

async function replayOn(worker: MachineHost, inputs: readonly NodeInput[]): Promise<boolean> {
  if (worker.catchUp !== undefined) return worker.catchUp(inputs);
  for (const input of inputs) if ((await worker.handle(input)) === undefined) return false;
  return true;
}
