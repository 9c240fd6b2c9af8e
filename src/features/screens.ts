/** The screens of the features, found by their folders: each a part of its own, fetched when it is opened. */
import type { Screen } from '#ui/feature.ts';

const SCREENS = import.meta.glob<Screen>('./*/ui/index.tsx');

export async function fetchScreen(id: string): Promise<Screen> {
  const fetch = SCREENS[`./${id}/ui/index.tsx`];
  if (fetch === undefined) throw new Error(`${id} is no feature`);
  return fetch();
}
