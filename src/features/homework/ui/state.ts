/** The state of the homework screen. */
import { create } from 'zustand';
import { useWorkStore } from '#page/work/store.ts';
import type { Assignment, Decisions, ListChoices, Received } from '../core/index.ts';
import type { HomeworkWords } from '../text/index.ts';
import { homework, type StoredHomework } from './stored-homework.ts';

/** The lecturer's decisions about the received files. */
export interface GradingChoices extends Decisions, ListChoices {
  /** The assignment that these choices are for. */
  readonly fingerprint?: string;
  /** The source of the class list; empty for none. The default is the table that came last. */
  readonly list?: string;
}

export interface HomeworkState {
  /** The files and links to grade, in the order in which they came. */
  readonly received: readonly Received[];
  readonly choices: GradingChoices;
  /** An error, as a function so that it follows the language. */
  readonly notice: ((words: HomeworkWords) => string) | undefined;
}

export const useHomework = create<HomeworkState>(() => ({
  received: [],
  choices: {},
  notice: undefined,
}));

export function notify(notice: HomeworkState['notice']): void {
  useHomework.setState({ notice });
}

/** Renders the component again when stored homework changes, in this tab or in another. */
export function useStoredHomework(): StoredHomework {
  useWorkStore();
  return homework;
}

export function setDraft(draft: Assignment): void {
  notify(undefined);
  homework.editDraft(draft);
}

/** Keeps the current draft among the earlier ones. */
export function replaceDraft(draft: Assignment): void {
  notify(undefined);
  homework.replaceDraft(draft);
}
