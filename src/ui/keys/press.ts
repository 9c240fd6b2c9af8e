/** What a key that was pressed does; silent in dialogs and in text fields, which Escape leaves. */

import type { Session } from '#session';
import { actionStatus, runAction, type Shortcut } from '../actions/action.ts';
import { actionContext } from '../actions/context.ts';
import { type ActionId, SHORTCUTS } from '../actions/shortcuts.ts';
import { reportForbidden } from '../state/allowed-commands.ts';
import { bound } from './bindings.ts';
import { isSwitchedOff } from './single-keys.ts';
import { isTextField, typesWithAlt } from './text-field.ts';

let clicked: WeakRef<EventTarget> | undefined;

/** Remembers whether the focus came by the pointer. At the next key it is too late to ask, because a key makes any focus visible. */
export function noteFocus({ target }: FocusEvent): void {
  clicked = target instanceof Element && !target.matches(':focus-visible') ? new WeakRef(target) : undefined;
}

export function press(event: KeyboardEvent, session: Session): void {
  const { key, target } = event;
  if (key === 'Escape' && isTextField(target) && !closedEditorPopup(event)) (target as HTMLElement).blur();
  const act = shortcutOf(event);
  if (act === undefined) return;
  event.preventDefault();
  // A button that was clicked would be pressed once more when the key comes up.
  if (key === ' ' && target instanceof HTMLElement) target.blur();
  const digit = digitOf(event);
  if (digit === undefined) void runShortcut(SHORTCUTS[act], session);
  else session.select({ type: 'node', node: digit });
}

/** A key cannot look disabled, so a notice says why it is refused. */
async function runShortcut(action: Shortcut, session: Session): Promise<void> {
  // A pending command may make the action apply, as it does for Undo.
  if (actionStatus(action, actionContext(session)) === 'not-applicable') await session.idle();
  const context = actionContext(session);
  const status = actionStatus(action, context);
  // A read-only session answers any change with its own notice.
  if (status === 'read-only') await session.fork();
  else if (status === 'forbidden') reportForbidden(session);
  else runAction(action, context);
}

/** The command that a key runs; undefined if it has none, or if the key belongs to a text field, a dialog or the focused control. */
export function shortcutOf(event: KeyboardEvent): ActionId | undefined {
  const { key, target } = event;
  const found = bound(event) ?? (digitOf(event) === undefined ? undefined : { act: 'node' as const, chord: key });
  if (found === undefined || event.defaultPrevented || isSwitchedOff(found.chord)) return undefined;
  const isTaken = found.chord.startsWith('Alt ')
    ? isTextField(target) && typesWithAlt(key, navigator.platform)
    : isTextField(target) || document.querySelector('dialog[open]') !== null || isLeftToControl(event);
  return isTaken ? undefined : found.act;
}

/** The code editor uses the first Escape to close its list of completions. */
function closedEditorPopup({ target, defaultPrevented }: KeyboardEvent): boolean {
  return defaultPrevented && target instanceof HTMLElement && target.dataset.codeEditor !== undefined;
}

function digitOf({ key, altKey, ctrlKey, metaKey }: KeyboardEvent): number | undefined {
  return /^[1-9]$/.test(key) && !altKey && !ctrlKey && !metaKey ? Number(key) : undefined;
}

/** Keys that a focused control needs for itself. */
function isLeftToControl({ target, key, ctrlKey, metaKey }: KeyboardEvent): boolean {
  if (ctrlKey || metaKey || !(target instanceof HTMLElement)) return false;
  // A click leaves the focus behind, but the keys go to the page; who came with Tab presses what has the focus.
  if (key === ' ')
    return target.closest('[role="grid"]') !== null || (target.matches('button, input, summary') && target !== clicked?.deref());
  if (key === 'Enter') return target.closest('button, input, [role="grid"]') !== null;
  return target instanceof HTMLInputElement && (key.startsWith('Arrow') || key === 'Home' || key === 'End');
}
