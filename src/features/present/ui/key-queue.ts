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

  add(action: KeyAction): void {
    const generation = this.#generation;
    const isWanted = (): boolean => generation === this.#generation;
    this.#tail = this.#tail.then(async () => {
      const delay = Math.max(0, this.#lastStart + INTERVAL - performance.now());
      await new Promise((resolve) => setTimeout(resolve, delay));
      if (!isWanted()) return;
      this.#lastStart = performance.now();
      await action(isWanted);
    });
  }

  discard(): void {
    this.#generation += 1;
    this.#tail = Promise.resolve();
  }
}
