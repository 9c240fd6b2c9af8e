/** Runs the session's asynchronous operations one at a time, in the order of their requests. */

type Outcome = { readonly ok: true } | { readonly ok: false; readonly error: unknown };

export class TaskQueue {
  #tail: Promise<void> = Promise.resolve();
  #pending = 0;
  readonly #onSettled: (outcome: Outcome) => void;
  readonly #enqueueListeners = new Set<() => void>();

  /** `onSettled` receives the outcome of each task before the promise from `enqueue` resolves. */
  constructor(onSettled: (outcome: Outcome) => void) {
    this.#onSettled = onSettled;
  }

  /** Runs the task after all earlier ones. Never rejects: a failure goes to `onSettled`. */
  enqueue(task: () => Promise<void> | void): Promise<void> {
    this.#pending += 1;
    const settle = (outcome: Outcome) => {
      this.#pending -= 1;
      this.#onSettled(outcome);
    };
    this.#tail = this.#tail.then(task).then(
      () => settle({ ok: true }),
      (error: unknown) => settle({ ok: false, error }),
    );
    const done = this.#tail;
    for (const listener of this.#enqueueListeners) listener();
    return done;
  }

  /** Calls the listener whenever a task has been added. Returns a function that unsubscribes it. */
  onEnqueue(listener: () => void): () => void {
    this.#enqueueListeners.add(listener);
    return () => void this.#enqueueListeners.delete(listener);
  }

  /** Returns true if another task is waiting behind the running one. */
  hasWaiting(): boolean {
    return this.#pending > 1;
  }

  /** Resolves when no task is pending. */
  async idle(): Promise<void> {
    while (this.#pending > 0) await this.#tail;
  }
}
