/** A timeout for something that may never answer. */

/** The part of `globalThis` that a watchdog needs. It is passed in because this folder uses no clock by itself. */
interface Timers<Timer> {
  readonly Date: { now(): number };
  setTimeout(handler: () => void, millis: number): Timer;
  clearTimeout(timer: NoInfer<Timer>): void;
}

/** A timer that fires this many milliseconds late was held up. */
const LATE = 1_000;

/**
 * Calls `onSilent` after `patience` milliseconds, and returns a function that cancels this. If the timer fires late, the browser may have
 * been suspended together with whatever is watched, so the wait is repeated once.
 */
export function startWatchdog<Timer>(timers: Timers<Timer>, patience: number, onSilent: () => void): () => void {
  const due = timers.Date.now() + patience;
  let timer = timers.setTimeout(() => {
    if (timers.Date.now() - due < LATE) onSilent();
    else timer = timers.setTimeout(onSilent, patience);
  }, patience);
  return () => timers.clearTimeout(timer);
}
