/** Whether Create is open, and with which draft: all that the first page knows of it. A reload of the tab comes back to it. */
import { create } from 'zustand';
import type { CourseId } from '#scenario';
import { leaveLesson } from './open-lesson.ts';

const KEY = 'flotilla/create';

interface State {
  /** The id of the open draft; empty for the start screen; null while Create is closed. */
  readonly draft: string | null;
  /** The text of a draft to start. */
  readonly source?: string | undefined;
  /** The open draft, while it can be played. Share offers its link. */
  readonly playable: CourseId | null;
}

const store = create<State>(() => ({ draft: remembered(), playable: null }));

export function useCreating(): State {
  return store();
}

export function setCreating(draft: string | null): void {
  store.setState({ draft, source: undefined });
  try {
    if (draft === null) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, draft);
  } catch {
    // Without storage, a reload closes Create.
  }
}

/** Opens the start screen of Create. */
export function openCreate(): void {
  leaveLesson();
  setCreating('');
}

/** Opens a text as a new draft in Create. */
export function editAsDraft(source: string): void {
  openCreate();
  store.setState({ source });
}

export function setPlayableDraft(playable: CourseId | null): void {
  store.setState({ playable });
}

function remembered(): string | null {
  try {
    return sessionStorage.getItem(KEY);
  } catch {
    return null;
  }
}
