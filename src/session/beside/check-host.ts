/** The page's side of the worker that checks client histories: what was asked last is answered, and whatever was asked before it ends at once. */

import type { CheckReply, CheckRequest, KeyCalls } from './check-protocol.ts';
import { WorkerHandle } from './worker-handle.ts';

/** A worker that a browser kills for want of memory says nothing. Far more than one key takes; milliseconds. */
const PATIENCE = 60_000;

export class CallChecker {
  readonly #checked: (key: string, verdict: CheckReply['verdict']) => void;
  readonly #failed: () => void;
  #worker: WorkerHandle<CheckRequest, CheckReply> | undefined;
  #asked = 0;
  /** Keys that are not answered yet. */
  #waiting = 0;

  /** `failed`: what was asked last has no answer to come any more. */
  constructor(checked: (key: string, verdict: CheckReply['verdict']) => void, failed: () => void) {
    this.#checked = checked;
    this.#failed = failed;
  }

  ask(keys: readonly KeyCalls[]): void {
    // A worker in the middle of a key hears nothing.
    if (this.#waiting > 0) this.close();
    this.#asked += 1;
    this.#waiting = keys.length;
    if (keys.length === 0) return;
    this.#worker ??= this.#start();
    this.#worker.ask({ id: this.#asked, keys });
  }

  close(): void {
    this.#worker?.end();
    this.#worker = undefined;
    this.#waiting = 0;
  }

  #start(): WorkerHandle<CheckRequest, CheckReply> {
    return new WorkerHandle(() => new Worker(new URL('./calls-worker.ts', import.meta.url), { type: 'module' }), {
      patience: PATIENCE,
      heard: ({ id, key, verdict }) => {
        if (id !== this.#asked) return true;
        this.#waiting -= 1;
        this.#checked(key, verdict);
        return this.#waiting > 0;
      },
      failed: () => {
        this.close();
        this.#failed();
      },
    });
  }
}
