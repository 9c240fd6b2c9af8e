/** A worker beside the page: asked, heard, and ended when it breaks or falls silent. */

interface WorkerListeners<Reply> {
  /** True while more is to come, so that silence is a failure. */
  readonly heard: (reply: Reply) => boolean;
  /** There is no answer to come any more; the worker has been ended. */
  readonly failed: (detail: string) => void;
  /** Milliseconds, far more than one reply takes: a worker that a browser kills for want of memory says nothing. Undefined: waits as long as it takes. */
  readonly patience: number | undefined;
}

export class WorkerHandle<Request, Reply> {
  readonly #listeners: WorkerListeners<Reply>;
  readonly #worker: Worker | undefined;
  #watchdog: ReturnType<typeof setTimeout> | undefined;
  #isEnded = false;

  /** `start` may throw: where there are no workers, or none for pages like this one, `failed` is told soon. */
  constructor(start: () => Worker, ears: WorkerListeners<Reply>) {
    this.#listeners = ears;
    try {
      this.#worker = start();
    } catch (error) {
      setTimeout(() => this.#fail(String(error)), 0);
      return;
    }
    this.#worker.onmessage = ({ data }: MessageEvent<Reply>) => this.#wait(ears.heard(data));
    this.#worker.onerror = ({ message }) => this.#fail(message ?? '');
    this.#worker.onmessageerror = () => this.#fail('');
  }

  /** `given`: what is in it and no longer here. */
  ask(request: Request, given: readonly Transferable[] = []): void {
    this.#wait(true);
    this.tell(request, given);
  }

  /** What needs no answer. */
  tell(request: Request, given: readonly Transferable[] = []): void {
    this.#worker?.postMessage(request, [...given]);
  }

  /** At once, whatever it is doing; then nothing is heard any more. */
  end(): void {
    this.#isEnded = true;
    clearTimeout(this.#watchdog);
    this.#worker?.terminate();
  }

  #wait(isWaiting: boolean): void {
    clearTimeout(this.#watchdog);
    const { patience } = this.#listeners;
    if (isWaiting && !this.#isEnded && patience !== undefined) this.#watchdog = setTimeout(() => this.#fail(''), patience);
  }

  #fail(detail: string): void {
    if (this.#isEnded) return;
    this.end();
    this.#listeners.failed(detail);
  }
}
