/** Sends each key to the focused control, else to the screen, else to the shortcuts. Esc goes to the stack of open things. */
import { useEffect } from 'react';
import type { Session } from '#session';
import { useEscape } from '../../controls/escape-stack.ts';
import { noteFocus } from '../../controls/focused-control.ts';
import { notePointedMark } from '../../controls/pointed-mark.ts';
import { goesToScreenFirst, pressScreenKey, routeKey } from '../../controls/screen-keys.ts';
import { isTextField } from '../../controls/text-field.ts';
import { useSession } from '../../session-context.tsx';
import { isPresenting } from '../../state/presenting.ts';
import { leaveInside, nodeInside } from '../../state/steps/inside.ts';
import { dropDrawingTool, isDrawing } from '../../state/tools/drawing-tool.ts';
import { press } from './press.ts';

/** Runs the shortcuts on the surrounding session while it is mounted. */
export function ShortcutListener(): null {
  useKeys(press);
  return null;
}

/** `pressShortcut` gets the keys that the screen does not use. It must be the same function in every render. */
export function useKeys(pressShortcut: (event: KeyboardEvent, session: Session) => void): void {
  const session = useSession();
  useStageEscape(session);
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    const beforeControls = { signal, capture: true };
    window.addEventListener('keydown', (event) => goesToScreenFirst(event) && pressScreenKey(event), beforeControls);
    window.addEventListener('keydown', (event) => routeKey(event, () => pressShortcut(event, session)), { signal });
    window.addEventListener('focusin', noteFocus, { signal });
    for (const type of ['pointerdown', 'keydown']) window.addEventListener(type, notePointedMark, beforeControls);
    return () => listening.abort();
  }, [session, pressShortcut]);
}

/** Adds what every screen with a stage has to the stack that Esc closes. */
function useStageEscape(session: Session): void {
  const state = session.store.getState;
  const deselect = (): void => {
    // The panel's content may go with the selection.
    leaveControl('#side-pane');
    session.select(null);
  };
  // The view that a slide prescribes is the slide itself.
  const hasEnteredNode = (): boolean => nodeInside(session) > 0 && (state().view !== null || !isPresenting());
  useEscape(
    'text-field',
    () => leaveControl('[data-panel-content]'),
    () => isTextField(document.activeElement),
  );
  useEscape(
    'tool',
    () => dropDrawingTool(session),
    () => isDrawing(session),
  );
  useEscape('inside', () => leaveInside(session), hasEnteredNode);
  useEscape('selection', deselect, () => state().selection !== null);
  useEscape('focus', dropFocus);
}

/** In a panel, the focus goes to the surrounding part that matches the selector, so that Tab continues from there. */
function leaveControl(selector: string): void {
  const panel = document.activeElement?.closest<HTMLElement>(selector);
  if (panel) panel.focus({ preventScroll: true });
  else dropFocus();
}

function dropFocus(): void {
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}
