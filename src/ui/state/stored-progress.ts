/** Stores the course's progress, and merges that of a backup into it. lesson/progress.ts describes the keys. */
import { browserStorage, json, preference, readItem, type StoredValue } from '#page/storage.ts';

const KEY = 'flotilla/course';
export const DONE = -1;

export type Progress = Readonly<Record<string, number>>;

/** Drops the entries of stored progress that are not integers. */
export function validProgress(found: unknown): Progress {
  return Object.fromEntries(Object.entries<number>(Object(found)).filter(([, value]) => Number.isInteger(value)));
}

export const storedProgress: StoredValue<Progress> = preference(KEY, json(validProgress), {});

/** Keeps this browser's answers, what either has finished, and otherwise the later step. */
function merged(own: Progress, incoming: Progress): Progress {
  const kept = Object.entries(own).map(([key, value]) => {
    if (key.includes('/') || value <= DONE) return [key, value];
    const other = incoming[key] ?? 0;
    return [key, other <= DONE ? DONE - value : Math.max(value, other)];
  });
  return { ...incoming, ...Object.fromEntries(kept) };
}

/** Returns false if the browser refuses to store the result. */
export function restoreProgress(incoming: Progress): boolean {
  storedProgress.update((own) => merged(own, incoming));
  return readItem(browserStorage('local'), KEY) === JSON.stringify(storedProgress.get());
}
