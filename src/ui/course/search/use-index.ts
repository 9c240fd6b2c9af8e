/** Builds the search's index in slices from the moment at which a dialog opens, so that no key waits for it. */
import { useEffect, useReducer } from 'react';
import type { SearchEntry } from '../../feature.ts';
import { useText } from '../../session-context.tsx';
import { inPieces } from '../../state/in-pieces.ts';
import { indexFor, NO_ENTRIES } from './answers.ts';
import type { ManualSection } from './manual-sections.ts';
import { useSearchEntries } from './search-entries.ts';

/** Returns true once `findAnswers` can answer at once for these entries and this manual. */
export function useIsIndexed(entries: readonly SearchEntry[] = NO_ENTRIES, manual?: readonly ManualSection[]): boolean {
  const text = useText();
  const index = indexFor(text, entries, manual);
  const [, render] = useReducer((renders: number) => renders + 1, 0);
  useEffect(() => {
    if (index.isBuilt()) return undefined;
    const stop = new AbortController();
    void inPieces(index.building, () => {}, stop.signal).then(render);
    return () => stop.abort();
  }, [index]);
  return index.isBuilt();
}

/** Returns the entries whose index is ready, or undefined if none is. The search also works if the features' entries cannot be loaded. */
export function useIndexedEntries(): readonly SearchEntry[] | undefined {
  const text = useText();
  const entries = useSearchEntries(true) ?? NO_ENTRIES;
  if (useIsIndexed(entries)) return entries;
  return indexFor(text, NO_ENTRIES).isBuilt() ? NO_ENTRIES : undefined;
}
