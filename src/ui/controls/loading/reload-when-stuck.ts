/** Reloads the page when a failed download needs that and nothing would be lost. Otherwise the notices offer the reload. */
import { reloadPage } from '#page/address.ts';
import { browserStorage, isWritable, readItem, writeItem } from '#page/storage.ts';
import { workStore } from '#page/work/store.ts';
import { type Session, stuckParts } from '#session';

const RELOADED_AT = 'flotilla/reloaded-at';
/** The least time between two automatic reloads, in milliseconds. A file that the server lacks must not cause a loop. */
const RELOAD_INTERVAL = 600_000;
/** After these events the page may hold text or files that are not stored. */
const INPUT_EVENTS = ['input', 'paste', 'drop'] as const;

/** Returns a function that stops watching. */
export function reloadWhenStuck(session: Session): () => void {
  let hasInput = false;
  const noteInput = (): void => {
    hasInput = true;
  };
  for (const type of INPUT_EVENTS) addEventListener(type, noteInput, true);
  const unsubscribe = stuckParts.subscribe(({ parts }, previous) => {
    if (parts.length > previous.parts.length && !hasInput && isRestorable(session) && claimReload()) reloadPage();
  });
  return () => {
    unsubscribe();
    for (const type of INPUT_EVENTS) removeEventListener(type, noteInput, true);
  };
}

function isRestorable(session: Session): boolean {
  const { playing, canUndo, canRedo, isOwnRunSetAside, breakpoints, bookmarks } = session.store.getState();
  // The undo history is never saved, and marks are not saved while the link codec is missing.
  const hasRunState = playing || canUndo || canRedo || isOwnRunSetAside || breakpoints.length + bookmarks.length > 0;
  return !hasRunState && !document.fullscreenElement && isWritable('local') && workStore.unsavedKeys().length === 0;
}

function claimReload(): boolean {
  const storage = browserStorage('tab');
  return Date.now() - Number(readItem(storage, RELOADED_AT)) > RELOAD_INTERVAL && writeItem(storage, RELOADED_AT, String(Date.now()));
}
