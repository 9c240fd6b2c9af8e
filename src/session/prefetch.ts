/** Loads parts before they are needed: one at a time, and never during playback. */
import { delay, whenPaused } from './idle.ts';
import { isServerReachable, type Part } from './part.ts';

/** Milliseconds without playback before a part is loaded. */
const PAUSE = 2_000;
/** Milliseconds between two probes of an unreachable server. */
const PROBE_INTERVAL = 10_000;

export class PrefetchQueue {
  readonly #opened = Promise.withResolvers<void>();
  #tail = this.#opened.promise;

  start(): void {
    setTimeout(this.#opened.resolve, PAUSE);
  }

  add(part: Part<unknown>): void {
    this.#tail = this.#tail.then(() => prefetch(part));
  }
}

async function prefetch(part: Part<unknown>): Promise<void> {
  await whenPaused(PAUSE);
  if (part.state() !== 'coming') return;
  await new Promise<void>((resolve) => {
    const unsubscribe = part.subscribe(() => {
      unsubscribe();
      resolve();
    });
    void part.prefetch();
  });
  // Browsers may remember a failed import, so the other parts are not tried without a network.
  while (part.state() === 'missing' && !(await isServerReachable())) await delay(PROBE_INTERVAL);
}
