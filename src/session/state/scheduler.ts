/** Real time, as the session uses it to share the main thread with the browser. It never influences the frames of a run. */

/** Milliseconds for which computing frames may hold the main thread before it yields. */
export const SLICE = 8;

export interface Scheduler {
  /** Returns a monotonic time in milliseconds. */
  readonly millis: () => number;
  /** Resolves after the browser has had a chance to draw. */
  readonly pause: () => Promise<void>;
}

/** Calls `tick` once per animation frame with the milliseconds since the previous one. Returns a function that stops it. */
export type Animate = (tick: (realMillis: number) => void) => () => void;
