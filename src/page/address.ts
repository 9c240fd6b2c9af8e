/**
 * The only module that touches the browser's `location` and `history`; the import check rejects them elsewhere.
 * It knows nothing about screens or runs. `route-address.ts` gives the fragment its meaning.
 */
import { repairSearch } from '#scenario';

/** The page's address, with the changes that mail and chat make to its query undone. */
export function currentUrl(): URL {
  const url = new URL(location.href);
  url.search = repairSearch(url.search, url.hash === '');
  return url;
}

/** Returns a parameter from before the `#`, or null. */
export function pageParameter(name: string): string | null {
  return currentUrl().searchParams.get(name);
}

/** The address without its query and fragment, which links start with. */
export function pageAddress(): string {
  return `${location.origin}${location.pathname}`;
}

export function isEmbedded(): boolean {
  return location.search.includes('embed') && pageParameter('embed') !== null;
}

export function goBack(): void {
  history.back();
}

/** Has the effect of a click on a link to the fragment. */
export function followFragment(fragment: string): void {
  location.assign(fragment);
}

export function reloadPage(): void {
  location.reload();
}

/** One entry of the browser's history. */
export interface HistoryEntry {
  /** With its `#`; empty if there is none. */
  readonly fragment: string;
  /** The state that the page stored with the entry. Null if the user typed, pasted or followed its address. */
  readonly state: unknown;
}

/** The browser's history, as far as the page needs it. Tests use a model of it. */
export interface BrowserHistory {
  current(): HistoryEntry;
  replace(entry: HistoryEntry): void;
  push(entry: HistoryEntry): void;
  /** Removes page parameters from the current entry. */
  removeParameters(names: readonly string[]): void;
  /** Calls `listener` after Back, Forward or an edit of the fragment, but not after `replace` or `push`. Returns a function that unsubscribes. */
  onChange(listener: (entry: HistoryEntry) => void): () => void;
}

/** An embed reads its address, but never adds to or changes the history of the page around it. */
export function browserHistory(): BrowserHistory {
  const write = (method: 'pushState' | 'replaceState', { fragment, state }: HistoryEntry, removed: readonly string[] = []): void => {
    if (isEmbedded()) return;
    const url = currentUrl();
    for (const name of removed) if (url.searchParams.has(name)) url.searchParams.delete(name);
    url.hash = fragment;
    try {
      history[method](state, '', url);
    } catch {
      // Sandboxed frames refuse, and so do browsers after too many changes. The page works without its address.
    }
  };
  const current = (): HistoryEntry => ({ fragment: location.hash, state: history.state });
  return {
    current,
    replace: (entry) => write('replaceState', entry),
    push: (entry) => write('pushState', entry),
    removeParameters: (names) => write('replaceState', current(), names),
    onChange: (listener) => {
      // Unlike hashchange, popstate is fired before the page can write another address, and also between entries with equal addresses.
      const changed = (): void => listener(current());
      addEventListener('popstate', changed);
      return () => removeEventListener('popstate', changed);
    },
  };
}
