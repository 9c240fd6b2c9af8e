/** The draft that is open in Create. Share offers its link. */
import type { CourseId } from '#scenario';

/** A draft is unfinished if it has no scene, or has an error. */
export type PlayedDraft = CourseId | 'unfinished';

/** Plays the latest text of the draft. */
export const playableDraft: { current: (() => Promise<PlayedDraft>) | null } = { current: null };

/** A function is undefined if there is nothing to undo or redo. */
export interface UndoHistory {
  readonly undo: (() => void) | undefined;
  readonly redo: (() => void) | undefined;
}

/** The history of the draft that is open in Create. It takes the place of the session's. */
export const draftHistory: { current: UndoHistory | null } = { current: null };

/** Opens the draft as a lesson. Set while it has questions, which Present shows only for an open lesson. */
export const draftPreview: { current: (() => void) | null } = { current: null };
