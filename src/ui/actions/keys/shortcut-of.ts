/** Finds the shortcut that a key press means. */

import { belongsToControl, isDialogOpen } from '../../controls/focused-control.ts';
import { isTextField, typesWithAlt } from '../../controls/text-field.ts';
import { isLookupDialogOpen } from '../../state/page-dialogs.ts';
import type { ActionId } from '../shortcuts.ts';
import { bound } from './bindings.ts';
import { isSwitchedOff } from './single-keys.ts';

/** The command that a key runs; undefined if it has none, or if the key belongs to a text field, a dialog or the focused control. */
export function shortcutOf(event: KeyboardEvent): ActionId | undefined {
  const { key, target } = event;
  const found = bound(event) ?? (digitOf(event) === undefined ? undefined : { act: 'node' as const, chord: key });
  if (found === undefined || event.defaultPrevented || isSwitchedOff(found.chord)) return undefined;
  if (found.act === 'palette' && opensSearchFromField(event)) return found.act;
  const isTaken = found.chord.startsWith('Alt ') ? isTextField(target) && typesWithAlt(key, navigator.platform) : belongsToControl(event);
  return isTaken ? undefined : found.act;
}

/** The search's key also works in a text field, and in a dialog that only looks something up. On a Mac, only Command does, because Control+K edits text. */
function opensSearchFromField({ ctrlKey, metaKey }: KeyboardEvent): boolean {
  const hasModifier = /Mac|iP/.test(navigator.platform) ? metaKey : ctrlKey;
  return hasModifier && (!isDialogOpen() || isLookupDialogOpen());
}

export function digitOf({ key, altKey, ctrlKey, metaKey }: KeyboardEvent): number | undefined {
  return /^[1-9]$/.test(key) && !altKey && !ctrlKey && !metaKey ? Number(key) : undefined;
}
