/** Asks the browser not to evict this site's storage. It may refuse, and the page works the same either way. */
import { currentRoute, onRouteChange } from '../route.ts';

let isRequested = false;

/** Asks at most once. Firefox asks the user in turn, which ends full screen, so during a presentation the request waits for its end. */
export function requestPersistence(): void {
  if (isRequested) return;
  isRequested = true;
  const askUnlessPresenting = async (): Promise<void> => {
    // Work may be saved just before a presentation begins, in the same task.
    await Promise.resolve();
    while (currentRoute().screen === 'present') await nextRouteChange();
    await navigator.storage.persist();
  };
  askUnlessPresenting().catch(() => {});
}

function nextRouteChange(): Promise<void> {
  return new Promise((resolve) => {
    const unsubscribe = onRouteChange(() => {
      unsubscribe();
      resolve();
    });
  });
}
