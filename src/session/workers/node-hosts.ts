/** Where each node of a run executes: in the page until it has been handed over, and in its own worker afterwards. */
import type { DiskPicture, MemoryHost, NodeConfig, NodeInput, NodeOutput } from '#node';
import type { NodeId } from '#raft';
import type { DiskFiles, MachineHost, NodePool } from './machines.ts';

/** The most inputs that a worker replays while its node's next event waits for it. A longer backlog is shortened first. */
const SHORT_BACKLOG = 50;

interface LocalNode {
  readonly host: MemoryHost;
  /** All inputs so far, for the worker that takes over. */
  readonly journal: NodeInput[];
}

/** `refused`: no worker can be started. `lost`: the worker failed while catching up. In both cases the node stays in the page. */
export type HandoverResult = 'done' | 'refused' | 'lost';

export class NodeHosts {
  readonly #configOf: (id: NodeId) => NodeConfig;
  readonly #createHost: (config: NodeConfig) => MemoryHost;
  readonly #locals = new Map<NodeId, LocalNode>();
  readonly #workers = new Map<NodeId, MachineHost>();
  /** The node whose worker is replaying the last part of the journal. Its inputs wait, so that the journal cannot grow. */
  #switch: { readonly id: NodeId; readonly done: Promise<unknown> } | undefined;
  #isClosed = false;

  constructor(configOf: (id: NodeId) => NodeConfig, createHost: (config: NodeConfig) => MemoryHost) {
    this.#configOf = configOf;
    this.#createHost = createHost;
  }

  /** Returns a node that still runs in the page, if there is one. */
  nextLocal(): NodeId | undefined {
    return this.#locals.keys().next().value;
  }

  hasWorkers(): boolean {
    return this.#workers.size > 0 || this.#switch !== undefined;
  }

  /** Returns the in-page node that is to handle the input, and adds the input to its journal. */
  localFor(id: NodeId, input: NodeInput): MemoryHost {
    let node = this.#locals.get(id);
    if (node === undefined) {
      node = { host: this.#createHost(this.#configOf(id)), journal: [] };
      this.#locals.set(id, node);
    }
    node.journal.push(input);
    return node.host;
  }

  /** Returns undefined if the node's worker has failed. */
  async handle(id: NodeId, input: NodeInput): Promise<NodeOutput | undefined> {
    while (this.#switch?.id === id) await this.#switch.done;
    return (this.#workers.get(id) ?? this.localFor(id, input)).handle(input);
  }

  /** Moves one node to a worker. The in-page node keeps answering until the worker has caught up. Only one call may be pending. */
  async handOver(id: NodeId, pool: NodePool): Promise<HandoverResult> {
    const { journal } = this.#locals.get(id) as LocalNode;
    let replayed = journal.length;
    const worker = await pool.bringUp(id, this.#configOf(id), [...journal]);
    if (worker === undefined) return 'refused';
    const catchUp = async (): Promise<boolean> => {
      const backlog = journal.slice(replayed);
      replayed = journal.length;
      const isAlive = !this.#isClosed && (await replayOn(worker, backlog)) && !this.#isClosed;
      if (!isAlive) worker.close();
      return isAlive;
    };
    if (journal.length - replayed > SHORT_BACKLOG && !(await catchUp())) return 'lost';
    const done = catchUp().then((isAlive): HandoverResult => {
      this.#switch = undefined;
      if (!isAlive) return 'lost';
      this.#workers.set(id, worker);
      this.#locals.delete(id);
      return 'done';
    });
    this.#switch = { id, done };
    return done;
  }

  /** Returns what the disks of the in-page nodes would hold after a power failure. */
  durableFiles(): ReadonlyMap<NodeId, DiskFiles> {
    return new Map([...this.#locals].map(([id, { host }]) => [id, host.durableFiles()]));
  }

  /** Returns undefined unless the node has started and runs in the page. */
  pictureOf(id: NodeId): DiskPicture | undefined {
    return this.#locals.get(id)?.host.picture();
  }

  /** Returns undefined unless the node has started and runs in the page. */
  diskOf(id: NodeId): MemoryHost['disk'] | undefined {
    return this.#locals.get(id)?.host.disk;
  }

  /** Returns the durable files of a node; undefined if it has not started, or its worker cannot read them. */
  async filesOf(id: NodeId): Promise<DiskFiles | undefined> {
    return this.#locals.get(id)?.host.durableFiles() ?? this.#workers.get(id)?.files();
  }

  close(): void {
    this.#isClosed = true;
    for (const worker of this.#workers.values()) worker.close();
    this.#workers.clear();
  }
}

async function replayOn(worker: MachineHost, inputs: readonly NodeInput[]): Promise<boolean> {
  if (worker.catchUp !== undefined) return worker.catchUp(inputs);
  for (const input of inputs) if ((await worker.handle(input)) === undefined) return false;
  return true;
}
