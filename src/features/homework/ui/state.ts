/** The state of the homework screen. */
import { create } from 'zustand';
import type { Assignment, Received } from '../core/index.ts';
import type { HomeworkWords } from '../text/index.ts';
import { storeDraft, storedDraft } from './storage.ts';

export interface HomeworkState {
  /** The lecturer's assignment in progress. Opening a link never replaces it. */
  readonly draft: Assignment;
  /** The draft that "New assignment" or "Edit a copy" replaced. */
  readonly previousDraft: Assignment | undefined;
  /** The files and links to grade, in the order in which they came. */
  readonly received: readonly Received[];
  /** An error, as a function so that it follows the language. */
  readonly notice: ((words: HomeworkWords) => string) | undefined;
  /** The browser refused to store the draft or the work. */
  readonly isUnsaved: boolean;
}

export function newAssignment(): Assignment {
  return { format: 'flotilla-assignment', version: 1, title: '', seed: Math.floor(Math.random() * 2 ** 32), items: [] };
}

export const useHomework = create<HomeworkState>(() => ({
  draft: storedDraft('draft') ?? newAssignment(),
  previousDraft: storedDraft('previous-draft'),
  received: [],
  notice: undefined,
  isUnsaved: false,
}));

export function notify(notice: HomeworkState['notice']): void {
  useHomework.setState({ notice });
}

export function setDraft(draft: Assignment): void {
  useHomework.setState({ draft, notice: undefined, isUnsaved: !storeDraft('draft', draft) });
}

/** Keeps the current draft, so that the replacement can be undone. */
export function replaceDraft(draft: Assignment): void {
  const previous = useHomework.getState().draft;
  if (previous.items.length > 0) {
    useHomework.setState({ previousDraft: previous });
    storeDraft('previous-draft', previous);
  }
  setDraft(draft);
}
