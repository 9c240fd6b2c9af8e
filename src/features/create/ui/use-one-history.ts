/** Makes the draft's history the only one while it is open: for its buttons, for the page's Undo and Redo, and in its text fields. */
import { useEffect } from 'react';
import type { Outline } from '#scenario';
import { useUndoKeys } from '#ui/kit/editing.ts';
import { isTextField } from '#ui/kit/keyboard.ts';
import { draftHistory, type UndoHistory } from '#ui/kit/lesson.ts';
import { useSession } from '#ui/session-context.tsx';
import { OTHER_RUN, SAME_RUN, type StageSync } from './stage-sync.ts';
import type { DraftState } from './use-draft.ts';

export function useOneHistory(draft: DraftState, { link, common }: StageSync, outline: Outline | undefined): UndoHistory {
  const session = useSession();
  // A command that the draft has not taken over is the latest edit.
  const isPending = outline !== undefined && common !== SAME_RUN && common !== OTHER_RUN;
  const showOwnRun = (): void => void (outline && link.show(outline, Math.min(common, session.store.getState().cursor)));
  // As in the laboratory, Undo and Redo pause playback.
  const pausing = (move: (() => void) | undefined): (() => void) | undefined =>
    move &&
    (() => {
      session.pause();
      move();
    });
  const history = { undo: pausing(isPending ? showOwnRun : draft.undo), redo: pausing(draft.redo) };
  useUndoKeys(history, (target) => isTextField(target) && target.closest('aside, [data-part="logs-editor"]') !== null);
  useEffect(() => {
    draftHistory.current = history;
    return () => {
      draftHistory.current = null;
    };
  });
  return history;
}
