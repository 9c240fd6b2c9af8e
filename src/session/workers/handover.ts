/** Moves the nodes of the open run to workers, one at a time and outside the task queue, so that neither playback nor a key waits for it. */
import type { StoreApi } from 'zustand/vanilla';
import { notify, type SessionState, update } from '../state/store.ts';
import type { NodePool } from './machines.ts';
import type { HandoverResult, NodeHosts } from './node-hosts.ts';

/** Consecutive workers that may fail while catching up before the remaining nodes stay in the page. */
const MAX_FAILURES = 3;

export class Handover {
  readonly #pool: NodePool;
  readonly #store: StoreApi<SessionState>;
  readonly #mayWrite: () => boolean;
  readonly #onComplete: () => void;
  /** The nodes that should run in workers; undefined while the run is only viewed. */
  #hosts: NodeHosts | undefined;
  /** One loop serves successive runs, so that two workers never start on the same database at once. */
  #loop: Promise<void> | undefined;
  /** The id of the run whose nodes were handed over last. */
  #runId: number | undefined;
  /** Consecutive workers of that run that have failed. */
  #failures = 0;
  /** The remaining nodes stay in the page: those of that run after a failure, or those of every run if the browser has no workers. */
  #givenUp: 'for-this-run' | 'for-good' | undefined;

  constructor(pool: NodePool, store: StoreApi<SessionState>, mayWrite: () => boolean, onComplete: () => void) {
    this.#pool = pool;
    this.#store = store;
    this.#mayWrite = mayWrite;
    this.#onComplete = onComplete;
  }

  /** Starts to hand over the nodes that still run in the page, and returns at once. */
  start(hosts: NodeHosts): void {
    this.#hosts = hosts;
    if (this.#loop !== undefined || this.#hasGivenUp() || hosts.nextLocal() === undefined) return;
    this.#loop = Promise.resolve().then(() => this.#handOverAll());
    update(this.#store, { storage: 'memory' });
  }

  /** Call it when the nodes are closed or recalled. A worker that is still starting for closed nodes is ended when it is ready. */
  cancel(): void {
    this.#hosts = undefined;
  }

  /** True if every node runs in its worker, so that the databases hold the run. */
  isComplete(): boolean {
    return this.#hosts?.hasWorkers() === true && this.#hosts.nextLocal() === undefined;
  }

  /** Returns a promise for the end of the handover in progress; undefined if there is none. */
  pending(): Promise<void> | undefined {
    return this.#loop;
  }

  #hasGivenUp(): boolean {
    return this.#givenUp === 'for-good' || (this.#givenUp === 'for-this-run' && this.#runId === this.#store.getState().runId);
  }

  /** Forgets the failures of an earlier run. No worker may be starting, because its failure would count against the open run. */
  #followOpenRun(): void {
    const { runId } = this.#store.getState();
    if (runId === this.#runId) return;
    this.#runId = runId;
    this.#failures = 0;
    this.#givenUp = undefined;
    this.#pool.beginRun?.();
  }

  #noteResult(result: HandoverResult, hosts: NodeHosts): void {
    const trouble = this.#pool.trouble();
    this.#failures = result === 'done' ? 0 : this.#failures + 1;
    if (result === 'refused' || this.#failures === MAX_FAILURES) {
      const isUnsupported = result === 'refused' && trouble === undefined && !hosts.hasWorkers();
      this.#givenUp = isUnsupported ? 'for-good' : 'for-this-run';
      notify(this.#store, isUnsupported ? 'no-workers' : 'workers-failed', '');
    } else if (result === 'done' && trouble !== undefined) notify(this.#store, trouble, '');
  }

  async #handOverAll(): Promise<void> {
    while (!this.#hasGivenUp() && this.#mayWrite()) {
      const hosts = this.#hosts;
      const id = hosts?.nextLocal();
      if (hosts === undefined || id === undefined) break;
      this.#followOpenRun();
      const result = await hosts.handOver(id, this.#pool).catch((): HandoverResult => 'lost');
      if (hosts === this.#hosts) this.#noteResult(result, hosts);
    }
    this.#loop = undefined;
    if (!this.isComplete()) return;
    update(this.#store, { storage: this.#pool.storage() });
    this.#onComplete();
  }
}
