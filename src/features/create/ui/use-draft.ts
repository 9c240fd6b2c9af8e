/** The text of the open draft. Every change is saved at once and can be undone. */
import { useCallback } from 'react';
import { currentRoute } from '#page/route.ts';
import { useWorkStore } from '#page/work/store.ts';
import { type DraftHistory, historyOf, undoActions } from '#ui/kit/editing.ts';
import { editedPart, saveIntoLecture } from './lecture/edited-part.ts';
import { drafts } from './open-draft.ts';

export interface DraftState {
  readonly id: string;
  readonly source: string;
  /** Returns the latest text, which may not have been rendered yet. */
  readonly read: () => string;
  readonly isSaved: boolean;
  /** Another tab has deleted the draft. The next change here saves it again. */
  readonly isDeleted: boolean;
  /** Consecutive changes with the same `origin`, such as typing in one field, are undone together until the author pauses. */
  readonly change: (source: string, origin?: unknown) => void;
  readonly undo: (() => void) | undefined;
  readonly redo: (() => void) | undefined;
}

function lessonHistory(id: string): DraftHistory {
  return historyOf(`lesson ${id}`, drafts.read(id)?.source);
}

function save(id: string, source: string): void {
  drafts.write(id, source);
  const edited = editedPart({ ...currentRoute().parameters, draft: id });
  if (edited !== undefined) saveIntoLecture(edited, source);
}

export function useDraft(id: string): DraftState {
  useWorkStore();
  const change = useCallback(
    (source: string, origin?: unknown) => {
      const current = lessonHistory(id);
      if (source === current.source) return;
      current.edit(source, origin, performance.now());
      save(id, source);
    },
    [id],
  );
  const read = useCallback(() => lessonHistory(id).source, [id]);
  const history = lessonHistory(id);
  return {
    id,
    source: history.source,
    read,
    isSaved: drafts.isSaved(id),
    isDeleted: drafts.read(id) === undefined,
    change,
    ...undoActions(history, (source) => save(id, source)),
  };
}
