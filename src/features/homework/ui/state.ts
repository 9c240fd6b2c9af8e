/** The state of the homework screen. */
import { create } from 'zustand';
import { useWorkStore } from '#page/work/store.ts';
import type { Assignment } from '../core/index.ts';
import type { HomeworkWords } from '../text/index.ts';
import { draftId } from './route.ts';
import { homework, type StoredHomework } from './stored-homework.ts';

export interface HomeworkState {
  /** An error or an outcome, as a function so that it follows the language. */
  readonly notice: ((words: HomeworkWords) => string) | undefined;
  readonly isError: boolean;
}

export const useHomework = create<HomeworkState>(() => ({ notice: undefined, isError: true }));

export function notify(notice: HomeworkState['notice'], isError = true): void {
  useHomework.setState({ notice, isError });
}

/** Renders the component again when stored homework changes, in this tab or in another. */
export function useStoredHomework(): StoredHomework {
  useWorkStore();
  return homework;
}

/** Saves the assignment that is being composed. */
export function setDraft(draft: Assignment): void {
  notify(undefined);
  homework.editDraft(draft, draftId());
}
