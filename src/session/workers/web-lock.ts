/** Web Locks, which a browser may lack, refuse or leave unanswered. */
import { attempt } from '../attempt.ts';

/** Milliseconds after which a pending request is checked against the list of held locks, and the time that the list may take. */
const GRANT_TIME = 250;
const QUERY_TIMEOUT = 2_000;

/** The names of the locks that any tab holds; undefined if Web Locks do not work. */
export function heldWebLocks(): Promise<readonly string[] | undefined> {
  return attempt(async () => ((await navigator.locks.query()).held ?? []).map(({ name = '' }) => name), QUERY_TIMEOUT);
}

/**
 * Waits for a lock, and returns the function that releases it, as `signal` also does. Returns undefined if Web Locks do not work.
 * Calls `onHeld` if the wait is for another tab.
 */
export function acquireWebLock(name: string, signal: AbortSignal, onHeld: () => void): Promise<(() => void) | undefined> {
  const request = new AbortController();
  const release = () => request.abort();
  const released = new Promise((resolve) => request.signal.addEventListener('abort', resolve));
  signal.addEventListener('abort', release);
  return new Promise((resolve) => {
    let isGranted = false;
    const giveUp = () => {
      release();
      resolve(undefined);
    };
    const timer = setTimeout(async () => {
      const held = await heldWebLocks();
      if (isGranted) return;
      if (held?.includes(name) === true) onHeld();
      else giveUp();
    }, GRANT_TIME);
    const hold = () => {
      isGranted = true;
      clearTimeout(timer);
      resolve(release);
      return released;
    };
    const ask = async () => navigator.locks.request(name, { signal: request.signal }, hold);
    ask().catch(giveUp);
  });
}
