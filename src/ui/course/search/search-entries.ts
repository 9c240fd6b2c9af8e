/** The identifiers that the features add to the search. */
import { lazyCode } from '../../controls/loading/lazy.ts';
import type { SearchEntry } from '../../feature.ts';
import { features } from '../../installed-features.ts';

let loaded: readonly SearchEntry[] | undefined;

/** Always resolves to the same list, so that its index is built only once. */
export async function loadSearchEntries(): Promise<readonly SearchEntry[]> {
  const lists = await Promise.all(features().all.map(({ searchEntries }) => searchEntries?.() ?? []));
  loaded ??= lists.flat();
  return loaded;
}

/** Returns undefined until the entries have loaded. */
export const useSearchEntries = lazyCode(loadSearchEntries);
