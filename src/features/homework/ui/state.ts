/** The state of the homework screen. */

import { create } from 'zustand';
import { useWorkStore, workStore } from '#page/work/store.ts';
import { type DraftHistory, historyOf } from '#ui/kit/editing.ts';
import type { Assignment, DocumentProblem } from '../core/index.ts';
import type { HomeworkWords } from '../text/index.ts';
import { draftId } from './route.ts';
import { homework, type StoredHomework } from './stored-homework.ts';

interface HomeworkState {
  /** An error or an outcome, as a function so that it follows the language. */
  readonly notice: ((words: HomeworkWords) => string) | undefined;
  readonly isError: boolean;
  /** The notice is about a document that a later version may open. */
  readonly offersUpdate: boolean;
}

export const useHomework = create<HomeworkState>(() => ({ notice: undefined, isError: true, offersUpdate: false }));

/** The id of the assignment whose Share dialog is open. */
export const useSharedDraft = create<string | null>(() => null);

export function notify(notice: HomeworkState['notice'], isError = true): void {
  useHomework.setState({ notice, isError, offersUpdate: false });
}

/** Reports a document that cannot be opened. */
export function notifyRefused(notice: HomeworkState['notice'], problem: DocumentProblem | undefined): void {
  useHomework.setState({ notice, isError: true, offersUpdate: problem?.code === 'later-version' || problem?.code === 'unknown-field' });
}

/** Renders the component again when stored homework changes, in this tab or in another. */
export function useStoredHomework(): StoredHomework {
  useWorkStore();
  return homework;
}

export function assignmentHistory(id: string): DraftHistory {
  return historyOf(`assignment ${id}`, JSON.stringify(homework.draft(id)));
}

/** Saves the assignment that is being composed. Consecutive changes to one `field` are undone together. */
export function setDraft(draft: Assignment, field?: string): void {
  const id = draftId();
  const history = assignmentHistory(id);
  notify(undefined);
  const { items } = homework.editDraft(draft, id);
  // After a conflict the stored assignment is another tab's, which Undo must not remove.
  if (!workStore.hasMadeCopy() || homework.draft(id).items === items)
    history.edit(JSON.stringify(homework.draft(id)), field, performance.now());
}
