/** The sections of the manual, from the list that its own search uses. */
import { attempt } from '#session';

export interface ManualSection {
  /** Its address, relative to the manual. */
  readonly id: string;
  readonly page: string;
  readonly title: string;
  readonly text: string;
}

/** These pages are about developing Flotilla, or repeat the identifiers that the search already has. */
const OMITTED_PAGES = /^(architecture|changelog|contributing|etcd-source|formats|performance|terminology|testing|verification)\./;
/** Milliseconds after which the search goes on without the manual. */
const TIMEOUT = 5_000;

export function isForUsers({ id }: ManualSection): boolean {
  return !OMITTED_PAGES.test(id);
}

/** Resolves to an empty list on a host without the manual. */
export async function loadManualSections(): Promise<readonly ManualSection[]> {
  const address = new URL('manual/sections.js', document.baseURI).href;
  const loaded = await attempt<{ readonly sections: readonly ManualSection[] }>(() => import(/* @vite-ignore */ address), TIMEOUT);
  return loaded?.sections ?? [];
}
