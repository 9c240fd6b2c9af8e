/** The Undo and Redo of an editor: buttons and keys. */
import { type ReactNode, useEffect } from 'react';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { latinKey } from '../../controls/latin-key.ts';
import { useText } from '../../session-context.tsx';
import type { UndoHistory } from '../../state/playable-draft.ts';
import type { DraftHistory } from './draft-history.ts';

/** `write` stores the text to which the history has moved. */
export function undoActions(history: DraftHistory, write: (source: string) => void): UndoHistory {
  const move = (direction: keyof UndoHistory) => (): void => {
    history[direction]();
    write(history.source);
  };
  return { undo: history.canUndo ? move('undo') : undefined, redo: history.canRedo ? move('redo') : undefined };
}

const isOutsideDialog = (target: Element): boolean => target.closest('dialog') === null;

/** Handles Ctrl+Z, Ctrl+Shift+Z and Ctrl+Y in the elements that `accepts`. */
export function useUndoKeys(history: UndoHistory, accepts: (target: Element) => boolean = isOutsideDialog): void {
  useEffect(() => {
    const press = (event: KeyboardEvent): void => {
      const { target, ctrlKey, metaKey, altKey, shiftKey } = event;
      const key = latinKey(event).toLowerCase();
      const isShortcut = !altKey && ((key === 'z' && (ctrlKey || metaKey)) || (key === 'y' && ctrlKey));
      if (!isShortcut || !(target instanceof Element && accepts(target))) return;
      event.preventDefault();
      event.stopPropagation();
      history[key === 'y' || shiftKey ? 'redo' : 'undo']?.();
    };
    window.addEventListener('keydown', press, true);
    return () => window.removeEventListener('keydown', press, true);
  });
}

export function UndoButtons({ history }: { readonly history: UndoHistory }): ReactNode {
  const { editing: words } = useText().storedWork;
  return (['undo', 'redo'] as const).map((direction) => (
    <Button key={direction} kind="icon" label={words[direction]} disabled={history[direction] === undefined} onClick={history[direction]}>
      <Icon name={direction} />
    </Button>
  ));
}
