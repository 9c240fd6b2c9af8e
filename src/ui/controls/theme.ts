/** The colour theme: light, dark or high contrast. It follows the system unless the user has chosen one; forced colours override both. */
import { useSyncExternalStore } from 'react';
import { oneOf, preference } from '#page/storage.ts';

export const THEMES = ['system', 'light', 'dark', 'contrast'] as const;
type Theme = (typeof THEMES)[number];
const KEY = 'flotilla/theme';

const chosen = preference(KEY, oneOf(THEMES), 'system');
const dark = matchMedia('(prefers-color-scheme: dark)');
const contrast = matchMedia('(prefers-contrast: more)');
const forced = matchMedia('(forced-colors: active)');

export const useTheme: () => Theme = chosen.use;
export const setTheme: (theme: Theme) => void = chosen.set;

/** Applies the theme to the page, and again whenever the choice or the system changes. */
export function startTheme(): void {
  subscribe(applyTheme);
  applyTheme();
}

/** Returns a name for the current colours, for drawings that do not take them from a style sheet. */
export function useColours(): string {
  const { dataset } = document.documentElement;
  return useSyncExternalStore(subscribe, () => `${dataset.theme} ${dataset.contrast}`);
}

function subscribe(listener: () => void): () => void {
  const queries = [dark, contrast, forced];
  const unsubscribe = chosen.subscribe(listener);
  for (const query of queries) query.addEventListener('change', listener);
  return () => {
    unsubscribe();
    for (const query of queries) query.removeEventListener('change', listener);
  };
}

/** High contrast is light or dark as the system is. Light and dark get its lines if the system asks for more contrast. */
function applyTheme(): void {
  const theme = forced.matches ? 'contrast' : chosen.get();
  const { dataset } = document.documentElement;
  dataset.theme = theme === 'dark' || (theme !== 'light' && dark.matches) ? 'dark' : 'light';
  dataset.contrast = theme === 'contrast' || contrast.matches ? 'more' : 'normal';
}
