/** A copy of the session's state for panels of text, which nobody can read at 60 updates a second. */
import { createStore, type StoreApi } from 'zustand';
import type { SessionState } from '#session';

/** Milliseconds between two updates during playback. The panels of a large cluster are costly, and get the slower rates. */
export const INTERVALS = { fast: 100, medium: 250, slow: 500 } as const;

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
  const publish = () => copy.setState(source.getState(), true);
  const wait = (since: number | undefined) =>
    requestFrame((millis) => {
      const isDue = since !== undefined && millis - since >= interval;
      if (!isDue && source.getState().playing) return wait(since ?? millis);
      isWaiting = copy.getState() !== source.getState();
      if (isWaiting) wait(millis);
      publish();
    });
  source.subscribe((state, before) => {
    if (!isProgress(state, before)) return publish();
    if (isWaiting) return;
    isWaiting = true;
    wait(undefined);
    publish();
  });
  return copy;
}

/** True if playback has moved forward and nothing else has changed. */
function isProgress(state: SessionState, before: SessionState): boolean {
  if (!state.playing || state.cursor < before.cursor || state.head < before.head) return false;
  return (Object.keys(state) as (keyof SessionState)[]).every((key) => key === 'cursor' || key === 'head' || state[key] === before[key]);
}
