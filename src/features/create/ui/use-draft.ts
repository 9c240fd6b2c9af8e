/** The text of the open draft. Every change is saved at once and can be undone. */
import { useCallback } from 'react';
import { useWorkStore } from '#page/work/store.ts';
import { DraftHistory } from './draft-history.ts';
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

/** The histories outlive the panel, which closes during a preview. */
const histories = new Map<string, DraftHistory>();

/** Starts a new history when another tab has changed the draft, so that Undo never removes that tab's work. */
function historyOf(id: string): DraftHistory {
  const known = histories.get(id);
  const source = drafts.read(id)?.source ?? known?.source ?? '';
  const history = known?.source === source ? known : new DraftHistory(source);
  histories.set(id, history);
  return history;
}

export function useDraft(id: string): DraftState {
  useWorkStore();
  const change = useCallback(
    (source: string, origin?: unknown) => {
      const current = historyOf(id);
      if (source === current.source) return;
      current.edit(source, origin, performance.now());
      drafts.write(id, source);
    },
    [id],
  );
  const read = useCallback(() => historyOf(id).source, [id]);
  const history = historyOf(id);
  const travel = (direction: 'undo' | 'redo') => () => {
    history[direction]();
    drafts.write(id, history.source);
  };
  return {
    id,
    source: history.source,
    read,
    isSaved: drafts.isSaved(id),
    isDeleted: drafts.read(id) === undefined,
    change,
    undo: history.canUndo ? travel('undo') : undefined,
    redo: history.canRedo ? travel('redo') : undefined,
  };
}
