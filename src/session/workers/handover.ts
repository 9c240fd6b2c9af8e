/** Moves the nodes of the open run to workers, one at a time and outside the task queue, so that neither playback nor a key waits for it. */
import type { StoreApi } from 'zustand/vanilla';
import { notify, type SessionState, update } from '../state/store.ts';
import type { MachineRoom } from './machines.ts';
import type { NodeHosts } from './node-hosts.ts';

/** Consecutive workers that may fail while catching up before the remaining nodes stay in the page. */
const MAX_FAILURES = 3;

export class Handover {
  readonly #room: MachineRoom;
  readonly #store: StoreApi<SessionState>;
  readonly #mayWrite: () => boolean;
  readonly #onComplete: () => void;
  /** The nodes that should run in workers; undefined while the run is only viewed. */
  #hosts: NodeHosts | undefined;
  /** One loop serves successive runs, so that two workers never start on the same database at once. */
  #loop: Promise<void> | undefined;
  #hasGivenUp = false;

  constructor(room: MachineRoom, store: StoreApi<SessionState>, mayWrite: () => boolean, onComplete: () => void) {
    this.#room = room;
    this.#store = store;
    this.#mayWrite = mayWrite;
    this.#onComplete = onComplete;
  }

  /** Starts to hand over the nodes that still run in the page, and returns at once. */
  start(hosts: NodeHosts): void {
    this.#hosts = hosts;
    if (this.#loop !== undefined || this.#hasGivenUp || hosts.nextLocal() === undefined) return;
    this.#loop = Promise.resolve().then(() => this.#handOverAll());
    update(this.#store, { storage: 'memory' });
  }

  /** Call it when the nodes are closed. A worker that is still starting for them is ended when it is ready. */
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

  async #handOverAll(): Promise<void> {
    for (let failures = 0; !this.#hasGivenUp && this.#mayWrite(); ) {
      const hosts = this.#hosts;
      const id = hosts?.nextLocal();
      if (hosts === undefined || id === undefined) break;
      const result = await hosts.handOver(id, this.#room).catch(() => 'lost');
      if (hosts !== this.#hosts) continue;
      const trouble = this.#room.trouble();
      failures = result === 'done' ? 0 : failures + 1;
      this.#hasGivenUp = result === 'refused' || failures === MAX_FAILURES;
      const isUnsupported = result === 'refused' && trouble === undefined && !hosts.hasWorkers();
      if (this.#hasGivenUp) notify(this.#store, isUnsupported ? 'no-workers' : 'workers-failed', '');
      else if (trouble !== undefined && result === 'done') notify(this.#store, trouble, '');
    }
    this.#loop = undefined;
    if (!this.isComplete()) return;
    update(this.#store, { storage: this.#room.storage() });
    this.#onComplete();
  }
}
