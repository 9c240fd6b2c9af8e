/** All that the first page knows of homework: when to load it. The feature itself is in src/features/homework. */
import type { ComponentType } from 'react';
import type { Source } from '#input';
import { repairFragment } from '#scenario';
import { features } from './installed-features.ts';
import { lazy } from './loading/lazy.ts';
import { showInstead } from './state/instead.ts';

export type HomeworkRequest =
  /** The lecturer's screen. `lesson`: the source of a lesson to add to the assignment. */
  | { readonly type: 'compose'; readonly lesson?: string }
  /** A fragment that carries an assignment or a result. */
  | { readonly type: 'link'; readonly fragment: string }
  | { readonly type: 'files'; readonly sources: readonly Source[] }
  /** The tab was reloaded while homework was open. */
  | { readonly type: 'resume' };

/** The key in session storage that exists while homework is open. */
export const HOMEWORK_TAB_KEY = 'flotilla/homework';

const LINK = /(?:[?&;]|%3F|%26)homework(?:=|%3D)/i;

const Opening = lazy(() => features().fetchPage('homework') as Promise<ComponentType<{ readonly request: HomeworkRequest }>>, 'page');

/** True if the text starts an assignment or a result, or contains a link to one. */
export function looksLikeHomework(text: string): boolean {
  return /"format"\s*:\s*"flotilla-(?:assignment|result)"/.test(text) || LINK.test(text);
}

export function openHomework(request: HomeworkRequest): void {
  document.getElementById('first-picture')?.remove();
  showInstead(() => <Opening request={request} />);
}

/** Opens the homework that the address names, now and whenever it is edited. Call it before the session replaces the address. */
export function watchHomeworkLinks(): void {
  const follow = (hash: string): boolean => {
    const fragment = repairFragment(hash);
    if (LINK.test(fragment)) openHomework({ type: 'link', fragment });
    return LINK.test(fragment);
  };
  window.addEventListener('hashchange', ({ newURL }) => follow(new URL(newURL).hash));
  if (!follow(location.hash) && wasOpenBeforeReload()) openHomework({ type: 'resume' });
}

function wasOpenBeforeReload(): boolean {
  try {
    const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    return navigation?.type !== 'navigate' && sessionStorage.getItem(HOMEWORK_TAB_KEY) !== null;
  } catch {
    return false;
  }
}
