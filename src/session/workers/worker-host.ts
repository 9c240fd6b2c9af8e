/** One machine in a worker of its own, over a database of its own. The only file here that knows Comlink. */

import { type Remote, wrap } from 'comlink';
import { startWatchdog } from '#common';
import type { NodeConfig, NodeInput, NodeOutput, NodeWorker } from '#node';
import type { DiskFiles, MachineHost, Trouble } from './machines.ts';
import { sameFiles } from './same-files.ts';

/**
 * A worker that a browser kills for want of memory says nothing; then the machine counts as lost. Far beyond any flush that works,
 * and beyond the page store's own patience, which can say more. Milliseconds.
 */
const PATIENCE = 10_000;

/** How long a worker may take to close its database, in milliseconds. */
const SHUTDOWN_TIMEOUT = 1_000;

/** Inputs of a machine's past that are one question: patience is with each, so a long past needs only a worker that goes on. */
const PIECE = 200;

/** What the page store's reasons are called among troubles. */
const STORE_TROUBLES: Readonly<Record<string, Trouble>> = {
  quota: 'storage-quota',
  blocked: 'storage-blocked',
  lost: 'storage-lost',
  aborted: 'storage-aborted',
  stuck: 'storage-stuck',
  unreadable: 'storage-unreadable',
  changed: 'storage-changed',
  unavailable: 'no-disk',
};

/** One machine; its process comes and goes with crashes and starts, its disk stays. */
export class WorkerHost implements MachineHost {
  readonly #config: NodeConfig;
  /** Null: the disk is the worker's memory, so the worker must outlive a crash. */
  readonly #database: string | null;
  readonly #patience: number | undefined;
  readonly #onTrouble: (trouble: Trouble) => void;
  #process: NodeProcess | undefined;
  /** The worker that was last asked to shut down. */
  #closing: NodeProcess | undefined;
  /** The durable files at the node's last crash. The next worker must find them in the database. */
  #filesAtCrash: DiskFiles | undefined;

  constructor(config: NodeConfig, database: string | null, patience: number | undefined, onTrouble: (trouble: Trouble) => void) {
    this.#config = config;
    this.#database = database;
    this.#patience = patience;
    this.#onTrouble = onTrouble;
  }

  /** Starts the worker, and leaves on its empty disk what the journal leads to. Returns false if that fails. */
  begin(journal: readonly NodeInput[]): Promise<boolean> {
    return this.#replay(journal);
  }

  async catchUp(inputs: readonly NodeInput[]): Promise<boolean> {
    return inputs.length === 0 || this.#replay(inputs);
  }

  /** Handles the inputs in memory, and commits the result in one transaction. The worker ends if they leave the node crashed. */
  async #replay(inputs: readonly NodeInput[]): Promise<boolean> {
    const process = this.#process ?? (await this.#start());
    let done = process !== undefined;
    for (let from = 0; done && from < inputs.length; from += PIECE) {
      const piece = inputs.slice(from, from + PIECE);
      done = (await process?.ask((node) => node.replay(piece, from + PIECE < inputs.length))) !== undefined;
    }
    if (done && inputs.findLast(isLifeOrDeath)?.type === 'crash') done = await this.#die();
    if (!done) this.#lose();
    return done;
  }

  async handle(input: NodeInput): Promise<NodeOutput | undefined> {
    const process = this.#process ?? (await this.#start());
    const output = await process?.ask((node) => node.handle(input));
    if (output !== undefined && (input.type !== 'crash' || (await this.#die()))) return output;
    this.#lose();
    return undefined;
  }

  async files(): Promise<DiskFiles | undefined> {
    const running = this.#process;
    const process = running ?? (await this.#start());
    const files = await process?.ask((node) => node.exportFiles());
    if (running === undefined) this.close();
    return files;
  }

  close(): void {
    this.#process?.shutDown();
    this.#closing = this.#process ?? this.#closing;
    this.#process = undefined;
  }

  /** Ends the worker at once, without waiting for it to close its database. */
  terminate(): void {
    this.#closing?.end();
    this.#process?.end();
    this.#process = undefined;
  }

  /** A new worker, which recovers from the disk. */
  async #start(): Promise<NodeProcess | undefined> {
    const process = new NodeProcess(this.#patience);
    this.#process = process;
    const opened = await process.ask(async (node) => {
      await node.open(this.#config, this.#database);
      // The browser may have deleted the database. An empty disk would look like a fault of the simulation.
      if (this.#filesAtCrash !== undefined && !sameFiles(this.#filesAtCrash, await node.exportFiles())) throw new Error('changed:');
      return true;
    });
    return opened === undefined ? undefined : process;
  }

  #lose(): void {
    const trouble = this.#process?.trouble;
    if (trouble !== undefined) this.#onTrouble(trouble);
    this.close();
  }

  /** Ends the worker after a simulated crash, for which it has committed what survives. Returns false if the worker has failed. */
  async #die(): Promise<boolean> {
    if (this.#database === null) return true;
    this.#filesAtCrash = await this.#process?.ask((node) => node.exportFiles());
    if (this.#filesAtCrash === undefined) return false;
    this.terminate();
    return true;
  }
}

function isLifeOrDeath(input: NodeInput): boolean {
  // Any input but a disk fault starts the terminal of an etcd machine.
  return input.type === 'start' || input.type === 'crash' || (input.host !== undefined && input.type !== 'disk');
}

/**
 * Comlink never settles a call on a worker that has died, so the one call under way is settled here: with `undefined` when the
 * worker fails, is ended, or throws.
 */
class NodeProcess {
  readonly #patience: number;
  readonly #worker: Worker | undefined;
  readonly #node: Remote<NodeWorker> | undefined;
  #giveUp: () => void = () => {};
  #dead = false;
  /** Why it is lost. */
  trouble: Trouble | undefined;

  constructor(patience = PATIENCE) {
    this.#patience = patience;
    try {
      this.#worker = new Worker(new URL('../../worker.ts', import.meta.url), { type: 'module' });
    } catch {
      // No workers here, or none for pages like this one.
      return;
    }
    this.#node = wrap<NodeWorker>(this.#worker);
    this.#worker.onerror = () => this.#fail('machine-lost');
    this.#worker.onmessageerror = () => this.#fail('machine-lost');
  }

  ask<T>(call: (node: Remote<NodeWorker>) => Promise<T>): Promise<T | undefined> {
    const node = this.#node;
    if (this.#dead || node === undefined) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      const stopWatchdog = startWatchdog(globalThis, this.#patience, () => this.#fail('machine-silent'));
      const settle = (value: T | undefined) => {
        stopWatchdog();
        resolve(value);
      };
      this.#giveUp = () => settle(undefined);
      call(node).then(settle, (error: unknown) => this.#fail(troubleOf(error)));
    });
  }

  /** Closes the database before it ends the worker. WebKit otherwise keeps the connection, which blocks deleting the database. */
  shutDown(): void {
    if (this.#dead) return;
    this.#dead = true;
    this.#giveUp();
    const timer = setTimeout(() => this.end(), SHUTDOWN_TIMEOUT);
    const end = (): void => {
      clearTimeout(timer);
      this.end();
    };
    this.#node?.close().then(end, end);
  }

  end(): void {
    this.#dead = true;
    this.#worker?.terminate();
    this.#giveUp();
  }

  #fail(trouble: Trouble): void {
    if (!this.#dead) this.trouble = trouble;
    this.end();
  }
}

/** NodeWorker throws `<reason>: <detail>` when its store fails. */
function troubleOf(error: unknown): Trouble {
  const [reason = ''] = error instanceof Error ? error.message.split(':') : [];
  return STORE_TROUBLES[reason] ?? 'machine-lost';
}
