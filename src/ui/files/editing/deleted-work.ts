/** Work that was deleted in this tab. It can be restored until the page is closed. */
import { create } from 'zustand';
import { workStore } from '#page/work/store.ts';

interface Deletion {
  /** Identifies the work, such as `lesson x1`. */
  readonly name: string;
  readonly undo: () => void;
}

/** Oldest first. */
export const useDeletions = create<readonly Deletion[]>(() => []);

/** `remove` removes values from the work store. */
export function deleteWork(name: string, remove: () => void): void {
  const restore = workStore.undoable(remove);
  const undo = (): void => {
    restore();
    useDeletions.setState((all) => all.filter((deletion) => deletion.undo !== undo), true);
  };
  useDeletions.setState((all) => [...all, { name, undo }], true);
}
