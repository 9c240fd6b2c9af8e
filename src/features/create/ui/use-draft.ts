/** The text of the open draft. Every change is saved at once and can be undone. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { DRAFT_PREFIX } from './drafts.ts';
import { drafts } from './open-draft.ts';

const UNDO_DEPTH = 100;

export interface DraftState {
  readonly source: string;
  readonly isSaved: boolean;
  /** Consecutive changes with the same `origin`, such as typing in one field, are undone together. */
  readonly change: (source: string, origin?: unknown) => void;
  readonly undo: (() => void) | undefined;
}

/** The undo stacks outlive the panel, which closes during a preview. */
const undoStacks = new Map<string, readonly string[]>();

export function useDraft(id: string): DraftState {
  const [source, setSource] = useState(() => drafts.read(id)?.source ?? '');
  const last = useRef<{ readonly source: string; readonly origin?: unknown }>({ source });
  const show = useCallback((next: string, origin?: unknown) => {
    last.current = { source: next, origin };
    setSource(next);
  }, []);
  const change = useCallback(
    (next: string, origin?: unknown) => {
      if (next === last.current.source) return;
      if (origin === undefined || origin !== last.current.origin)
        undoStacks.set(id, [...(undoStacks.get(id) ?? []), last.current.source].slice(-UNDO_DEPTH));
      drafts.write({ id, source: next, savedAt: Date.now() });
      show(next, origin);
    },
    [id, show],
  );
  useEffect(() => {
    // Another tab has changed this draft. If it has deleted it, the next change here saves it again.
    const follow = ({ key }: StorageEvent) => key === DRAFT_PREFIX + id && show(drafts.read(id)?.source ?? last.current.source);
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, [id, show]);
  const stack = undoStacks.get(id) ?? [];
  const previous = stack.at(-1);
  const undo = () => {
    undoStacks.set(id, stack.slice(0, -1));
    drafts.write({ id, source: previous ?? source, savedAt: Date.now() });
    show(previous ?? source);
  };
  return { source, isSaved: drafts.isSaved(id), change, undo: previous === undefined ? undefined : undo };
}
