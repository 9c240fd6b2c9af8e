/** The screens of the features, found by their folders: each a part of its own, fetched when it is opened. */
import type { FeaturePage, Screen } from '#ui/feature.ts';

const SCREENS = import.meta.glob<Screen>('./*/ui/index.tsx');
const PAGES = import.meta.glob<{ readonly Page: FeaturePage }>('./*/ui/page.ts');

export async function fetchScreen(id: string): Promise<Screen> {
  const fetch = SCREENS[`./${id}/ui/index.tsx`];
  if (fetch === undefined) throw new Error(`${id} is no feature`);
  return fetch();
}

export async function fetchPage(id: string): Promise<FeaturePage> {
  const fetch = PAGES[`./${id}/ui/page.ts`];
  if (fetch === undefined) throw new Error(`The feature ${id} has no page.`);
  return (await fetch()).Page;
}
