/** Milliseconds between two changes of the whole screen, at least: fewer than three a second. */
const INTERVAL = 340;

/** An action that waits must check `isWanted` afterwards, before it changes anything. */
export type KeyAction = (isWanted: () => boolean) => Promise<void> | void;

/**
 * Runs a presenter's actions in their order, with a pause between them.
 *
 * Invariant: an action that was added before `discard` never starts after it, and holds up no later one.
 */
export class KeyQueue {
  #tail: Promise<void> = Promise.resolve();
  #lastStart = Number.NEGATIVE_INFINITY;
  #generation = 0;
  /** The number of actions that will start later. */
  #waiting = 0;

  add(action: KeyAction): void {
    const generation = this.#generation;
    const isWanted = (): boolean => generation === this.#generation;
    this.#waiting += 1;
    this.#tail = this.#tail.then(async () => {
      const delay = Math.max(0, this.#lastStart + INTERVAL - performance.now());
      await new Promise((resolve) => setTimeout(resolve, delay));
      if (!isWanted()) return;
      this.#waiting -= 1;
      this.#lastStart = performance.now();
      await action(isWanted);
    });
  }

  hasWaiting(): boolean {
    return this.#waiting > 0;
  }

  discard(): void {
    this.#waiting = 0;
    this.#generation += 1;
    this.#tail = Promise.resolve();
  }
}
