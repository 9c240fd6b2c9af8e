/** The author's lessons, lectures and assignments, collected from the features that store them. */
import { useWorkStore } from '#page/work/store.ts';
import { lazyCode } from '../controls/loading/lazy.ts';
import type { AuthoredItem } from '../feature.ts';
import { features } from '../installed-features.ts';
import { useText } from '../session-context.tsx';

const useListers = lazyCode(() => Promise.all(features().all.flatMap(({ authored }) => authored?.() ?? [])));

/** Returns an empty list until the features have loaded, and renders again when the work changes. */
export function useAuthoredWork(): readonly AuthoredItem[] {
  const { language } = useText();
  useWorkStore();
  return useListers(true)?.flatMap((list) => list(language)) ?? [];
}
