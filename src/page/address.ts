/**
 * The only module that touches the browser's `location` and `history`; the import check rejects them elsewhere.
 * It knows nothing about screens or runs. `route.ts` gives the fragment its meaning.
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
  return pageParameter('embed') !== null;
}

export function reloadPage(): void {
  location.reload();
}
