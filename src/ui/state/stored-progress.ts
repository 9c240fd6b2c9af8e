/** Reads and changes the course's progress in the work store. course/lesson/progress/progress.ts describes its entries. */
import { useSyncExternalStore } from 'react';
import type { StoredValue } from '#page/storage.ts';
import { PROGRESS, PROGRESS_KEY, type Progress } from '#page/work/progress.ts';
import { workStore } from '#page/work/store.ts';

const NO_PROGRESS: Progress = {};

const readProgress = (): Progress => workStore.read(PROGRESS, PROGRESS_KEY) ?? NO_PROGRESS;
const useProgress = (): Progress => useSyncExternalStore(workStore.subscribe, readProgress);

export const storedProgress: Omit<StoredValue<Progress>, 'subscribe'> = {
  get: readProgress,
  set: (progress) => workStore.update(PROGRESS, PROGRESS_KEY, () => progress),
  update: (change) => workStore.update(PROGRESS, PROGRESS_KEY, (latest) => change(latest ?? NO_PROGRESS)),
  use: useProgress,
};

/** Adds to the stored progress, as a backup does. Returns false if the browser refuses to store the result. */
export function restoreProgress(incoming: Progress): boolean {
  workStore.import(PROGRESS, PROGRESS_KEY, incoming);
  return workStore.isSaved(PROGRESS_KEY);
}
