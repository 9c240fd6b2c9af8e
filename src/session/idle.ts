/** Schedules background work so that it does not compete with playback. */
import { createStore } from 'zustand/vanilla';

/** Does it when the page has nothing else to do; after so many milliseconds anyway, since a page that plays on a slow computer is never idle. */
export function whenIdle(act: () => void, timeout: number): void {
  if ('requestIdleCallback' in globalThis) requestIdleCallback(act, { timeout });
  // Some browsers cannot say.
  else setTimeout(act, timeout);
}

/** The number of runs that are playing, and the time at which the last one stopped. */
const playback = createStore(() => ({ count: 0, stoppedAt: 0 }));

/** Keeps `whenPaused` waiting until the returned function is called. */
export function holdBackgroundWork(): () => void {
  let isHeld = true;
  playback.setState(({ count }) => ({ count: count + 1 }));
  return () => {
    if (isHeld) playback.setState(({ count }) => ({ count: count - 1, stoppedAt: performance.now() }));
    isHeld = false;
  };
}

/** Resolves once nothing has played for `duration` milliseconds. */
export function whenPaused(duration: number): Promise<void> {
  return new Promise((resolve) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const finish = (): void => {
      unsubscribe();
      resolve();
    };
    const schedule = (): void => {
      const { count, stoppedAt } = playback.getState();
      clearTimeout(timer);
      if (count === 0) timer = setTimeout(finish, Math.max(0, stoppedAt + duration - performance.now()));
    };
    const unsubscribe = playback.subscribe(schedule);
    schedule();
  });
}

/** Calls `act` when playback starts, and every `interval` milliseconds while it lasts. Returns a function that ends this. */
export function repeatWhilePlaying(act: () => void, interval: number): () => void {
  const actIfPlaying = (): void => {
    if (playback.getState().count > 0) act();
  };
  const timer = setInterval(actIfPlaying, interval);
  const unsubscribe = playback.subscribe(actIfPlaying);
  return () => {
    clearInterval(timer);
    unsubscribe();
  };
}

export function delay(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, millis));
}
