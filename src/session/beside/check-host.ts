/** The page's side of the worker that checks client histories. Only the latest request is answered, and it cancels any earlier one. */

import type { CheckReply, CheckRequest, KeyCalls } from './check-protocol.ts';
import { WorkerHandle } from './worker-handle.ts';

/**
 * The timeout in milliseconds, which is far longer than one key takes. A worker that the browser kills for lack of memory sends no error.
 */
const TIMEOUT = 60_000;

export class CallChecker {
  readonly #checked: (key: string, verdict: CheckReply['verdict']) => void;
  readonly #failed: () => void;
  #worker: WorkerHandle<CheckRequest, CheckReply> | undefined;
  #asked = 0;
  /** The number of keys that have no verdict yet. */
  #waiting = 0;

  /**
   * `checked` is called with each key's verdict. `failed` is called if the worker fails, after which the latest request gets no more
   * verdicts.
   */
  constructor(checked: (key: string, verdict: CheckReply['verdict']) => void, failed: () => void) {
    this.#checked = checked;
    this.#failed = failed;
  }

  ask(keys: readonly KeyCalls[]): void {
    // A worker cannot receive a message while it checks a key, so it is replaced.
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
      patience: TIMEOUT,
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
