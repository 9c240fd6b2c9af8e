/** Where machines run in a browser: a worker and a database for each, under this tab's identity. */
import type { NodeConfig, NodeInput } from '#node';
import type { NodeId } from '#raft';
import { attempt, attemptNow } from '../attempt.ts';
import { databaseName, deleteDatabase, type Identity, listNames } from './databases.ts';
import type { DiskFiles, MachineHost, NodePool, Trouble } from './machines.ts';
import { WorkerHost } from './worker-host.ts';

/** `identity` may be pending, since it takes a lock; as a function it may also change. `patience`: see worker-host.ts. */
export function workerPool(identity: Promise<Identity> | (() => Promise<Identity>), patience?: number): NodePool {
  return new WorkerPool(typeof identity === 'function' ? identity : () => identity, patience);
}

/** Attempts to start a node on a database before its disk is kept in memory. */
const ATTEMPTS = 2;

/** Failures after which the same database is worth another attempt. */
const TRANSIENT: ReadonlySet<Trouble> = new Set<Trouble>(['machine-lost', 'machine-silent', 'storage-lost', 'storage-aborted']);

/** With these failures the browser has refused storage, so later runs do not ask for it again. */
const REFUSALS: ReadonlySet<Trouble> = new Set<Trouble>(['no-disk', 'storage-quota']);

/** How long the browser may take to list its databases. Milliseconds. */
const LISTING_PATIENCE = 1_000;

class WorkerPool implements NodePool {
  readonly #identity: () => Promise<Identity>;
  readonly #patience: number | undefined;
  /** Why the disks are kept in memory; undefined while they are in databases. Only a refusal outlasts the open run. */
  #fallbackCause: Trouble | undefined;
  #trouble: Trouble | undefined;
  #isTabStorageOff = false;
  readonly #rotations = new Map<NodeId, number>();
  readonly #hosts = new Set<WorkerHost>();

  constructor(identity: () => Promise<Identity>, patience: number | undefined) {
    this.#identity = identity;
    this.#patience = patience;
    if (attemptNow(() => indexedDB) === undefined) this.#fallBackToMemory('no-disk');
    void identity().then(({ trouble }) => {
      this.#isTabStorageOff = trouble === 'not-kept';
      this.#trouble ??= trouble;
    });
  }

  storage(): 'memory' | 'indexeddb' {
    return this.#fallbackCause === undefined ? 'indexeddb' : 'memory';
  }

  beginRun(): void {
    if (this.#fallbackCause === undefined || REFUSALS.has(this.#fallbackCause)) return;
    this.#fallbackCause = undefined;
    this.#trouble = undefined;
  }

  trouble(): Trouble | undefined {
    const told = this.#trouble;
    this.#trouble = undefined;
    return told === 'no-disk' && this.#isTabStorageOff ? 'no-storage' : told;
  }

  async bringUp(id: NodeId, config: NodeConfig, journal: readonly NodeInput[]): Promise<MachineHost | undefined> {
    for (let tried = 0; tried < ATTEMPTS && this.storage() === 'indexeddb'; tried += 1) {
      const database = await this.#database(id);
      const host = await this.#bringUpOn(database, id, config, journal);
      if (host !== undefined) return host;
      const isTransient = this.#trouble !== undefined && TRANSIENT.has(this.#trouble);
      if (!isTransient && database === (await this.#database(id))) break;
    }
    const host = this.#host(id, config, null);
    if (!(await host.begin(journal))) return undefined;
    // The cause has been reported with an earlier node.
    if (this.storage() === 'memory') return host;
    // The notices of the other failures say that the node has its database again.
    const trouble = this.#trouble ?? 'databases-failed';
    this.#fallBackToMemory(REFUSALS.has(trouble) || trouble === 'storage-blocked' ? trouble : 'databases-failed');
    return host;
  }

  async inspect(id: NodeId, config: NodeConfig): Promise<DiskFiles | undefined> {
    const identity = await this.#identity();
    if (!identity.returning || this.storage() === 'memory') return undefined;
    return new WorkerHost(config, await this.#database(id), this.#patience, () => {}).files();
  }

  dispose(): void {
    for (const host of this.#hosts) host.terminate();
    this.#hosts.clear();
  }

  async #bringUpOn(database: string, id: NodeId, config: NodeConfig, journal: readonly NodeInput[]): Promise<WorkerHost | undefined> {
    const deleted = await deleteDatabase(database);
    if (deleted === 'gone') {
      const host = this.#host(id, config, database);
      if (await host.begin(journal)) return host;
    } else {
      // Where site data is blocked, Chromium reports its refusal as a failure of the storage.
      const isRefusal = deleted === 'refused' || (deleted === 'failed' && this.#isTabStorageOff);
      this.#note(id, isRefusal ? 'no-disk' : deleted === 'stuck' ? 'storage-stuck' : 'storage-lost');
    }
    return undefined;
  }

  #host(id: NodeId, config: NodeConfig, database: string | null): WorkerHost {
    const host = new WorkerHost(config, database, this.#patience, (trouble) => this.#note(id, trouble));
    this.#hosts.add(host);
    return host;
  }

  /** A database that is stuck stays so: the machine's next one has another name. */
  #note(id: NodeId, trouble: Trouble): void {
    this.#trouble = trouble;
    if (trouble === 'storage-stuck') this.#rotations.set(id, (this.#rotations.get(id) ?? 0) + 1);
  }

  async #database(id: NodeId): Promise<string> {
    const identity = await this.#identity();
    const rotation = this.#rotations.get(id) ?? (await lastRotation(identity, id));
    this.#rotations.set(id, rotation);
    return databaseName(identity, id, rotation);
  }

  #fallBackToMemory(cause: Trouble): void {
    this.#fallbackCause = cause;
    this.#trouble = cause;
  }
}

/** The newest name that the machine's disk had before the page was loaded again; 0 where the browser does not tell. */
export async function lastRotation(identity: Identity, node: NodeId): Promise<number> {
  if (!identity.returning) return 0;
  const prefix = `${databaseName(identity, node)}+`;
  const names = await attempt(listNames, LISTING_PATIENCE);
  const rotations = (names ?? []).filter((name) => name.startsWith(prefix)).map((name) => Number(name.slice(prefix.length)));
  return Math.max(0, ...rotations.filter(Number.isSafeInteger));
}
