/** Reopens the screen that a tab showed before it was reloaded from an earlier release. */

import { currentRoute, LAB, navigate } from '#page/route.ts';
import { browserStorage, readItem, writeItem } from '#page/storage.ts';
import { SCREENS } from './screen-list.ts';

/** Each key is used once. A screen that the address names takes precedence. */
export function restoreFormerScreen(): void {
  const destinations = SCREENS.flatMap(({ formerTabKey }) => {
    const value = formerTabKey && takeTabValue(formerTabKey.key);
    return typeof value === 'string' ? (formerTabKey?.read(value) ?? []) : [];
  });
  const [destination] = destinations;
  if (destination !== undefined && currentRoute().screen === LAB.screen) navigate(destination, { replace: true });
}

function takeTabValue(key: string): string | null {
  const storage = browserStorage('tab');
  const value = readItem(storage, key);
  writeItem(storage, key, null);
  return value;
}
