/** The earlier interface to updates, as an adapter over `offlineStore`. */
import { reloadPage } from '#page/address.ts';
import { confirmStart, startOfflineCopy } from './start.ts';
import { offlineStore } from './state.ts';

/** @deprecated Read `loadUpdate` from `offlineStore`. */
export interface Updates {
  /** Returns true if a newer version is waiting. */
  ready(): boolean;
  /** Calls `listener` when the result of `ready` changes. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void;
  /** Loads the newer version. Reloads the page if none is waiting. */
  load(): void;
}

/** @deprecated Call `startOfflineCopy` and `confirmStart`, and subscribe to `offlineStore`. */
export function browserUpdates(): Updates {
  if (offlineStore.getState().status === undefined) startOfflineCopy();
  confirmStart();
  return {
    ready: () => offlineStore.getState().loadUpdate !== undefined,
    subscribe: (listener) =>
      offlineStore.subscribe((state, previous) => {
        if ((state.loadUpdate === undefined) !== (previous.loadUpdate === undefined)) listener();
      }),
    load: () => {
      const { loadUpdate } = offlineStore.getState();
      if (loadUpdate === undefined) reloadPage();
      else loadUpdate();
    },
  };
}
