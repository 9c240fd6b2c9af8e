/** A copy of the session's state for panels of text, which nobody can read at 60 updates a second. */
import { createStore, type StoreApi } from 'zustand';
import type { SessionState } from '#session';

/** Milliseconds between two updates during playback. The panels of a large cluster are costly, and get the slower rates. */
export const INTERVALS = { fast: 100, medium: 250, slow: 500 } as const;

/** Milliseconds for which a due update waits for the next event. The page is laid out for that event anyway, so they share the cost. */
const GRACE = 100;

/**
 * Follows `source`, but publishes the progress of playback at most once in `interval`. Every other change, such as a pause, a
 * selection or a command, is published at once together with the current position.
 */
export function throttlePlayback(
  source: StoreApi<SessionState>,
  requestFrame: (callback: (millis: number) => void) => void,
  interval: number = INTERVALS.fast,
) {
  const copy: StoreApi<SessionState> = createStore(() => source.getState());
  let isWaiting = false;
  let isDue = true;
  /** The time of the first animation frame after the last update. */
  let since: number | undefined;
  const publish = (): void => copy.setState(source.getState(), true);
  const wait = (millis: number): void => {
    since ??= millis;
    const waited = source.getState().playing ? millis - since : Number.POSITIVE_INFINITY;
    const isBehind = copy.getState() !== source.getState();
    isDue = waited >= interval;
    isWaiting = !isDue || isBehind;
    if (isWaiting) requestFrame(wait);
    if (isBehind && waited >= interval + GRACE) publishProgress();
  };
  const publishProgress = (): void => {
    if (!isWaiting) requestFrame(wait);
    isWaiting = true;
    isDue = false;
    since = undefined;
    publish();
  };
  source.subscribe((state, before) => {
    if (!isProgress(state, before)) publish();
    else if (isDue) publishProgress();
  });
  return copy;
}

/** True if playback has moved forward and nothing else has changed. */
function isProgress(state: SessionState, before: SessionState): boolean {
  if (!state.playing || state.cursor < before.cursor || state.head < before.head) return false;
  return (Object.keys(state) as (keyof SessionState)[]).every((key) => key === 'cursor' || key === 'head' || state[key] === before[key]);
}
