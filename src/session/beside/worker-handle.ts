/** The page's handle on a worker. It sends requests, passes on replies, and terminates the worker if it fails or times out. */

import { startWatchdog } from '#common';

interface WorkerListeners<Reply> {
  /** Is called with each reply. It returns true if more replies are expected, which restarts the timeout. */
  readonly heard: (reply: Reply) => boolean;
  /** Is called once the worker has failed and has been terminated. */
  readonly failed: (detail: string) => void;
  /**
   * The timeout for a reply in milliseconds, or undefined for none. A worker that the browser kills for lack of memory sends no error, so
   * only a timeout reveals it. The value should be far longer than a reply takes.
   */
  readonly patience: number | undefined;
}

export class WorkerHandle<Request, Reply> {
  readonly #listeners: WorkerListeners<Reply>;
  readonly #worker: Worker | undefined;
  #stopWatchdog: (() => void) | undefined;
  #isEnded = false;

  /** `start` may throw, for example where the page may not have workers. `failed` is then called asynchronously. */
  constructor(start: () => Worker, listeners: WorkerListeners<Reply>) {
    this.#listeners = listeners;
    try {
      this.#worker = start();
    } catch (error) {
      setTimeout(() => this.#fail(String(error)), 0);
      return;
    }
    this.#worker.onmessage = ({ data }: MessageEvent<Reply>) => this.#wait(listeners.heard(data));
    this.#worker.onerror = ({ message }) => this.#fail(message ?? '');
    this.#worker.onmessageerror = () => this.#fail('');
  }

  /** Sends a request, and starts the timeout for its reply. The objects in `transfer` move to the worker. */
  ask(request: Request, transfer: readonly Transferable[] = []): void {
    this.#wait(true);
    this.tell(request, transfer);
  }

  /** Sends a message without starting the timeout. */
  tell(request: Request, transfer: readonly Transferable[] = []): void {
    this.#worker?.postMessage(request, [...transfer]);
  }

  /** Terminates the worker at once, whatever it is doing. No listener is called afterwards. */
  end(): void {
    this.#isEnded = true;
    this.#stopWatchdog?.();
    this.#worker?.terminate();
  }

  #wait(isWaiting: boolean): void {
    this.#stopWatchdog?.();
    const { patience } = this.#listeners;
    if (isWaiting && !this.#isEnded && patience !== undefined)
      this.#stopWatchdog = startWatchdog(globalThis, patience, () => this.#fail(''));
  }

  #fail(detail: string): void {
    if (this.#isEnded) return;
    this.end();
    this.#listeners.failed(detail);
  }
}
