/** Runs the shortcuts on a recording, as each action's `inRecording` says. */
import type { Session } from '#session';
import { bound } from '../../actions/keys/bindings.ts';
import { press } from '../../actions/keys/press.ts';
import { shortcutOf } from '../../actions/keys/shortcut-of.ts';
import { SHORTCUTS } from '../../actions/shortcuts.ts';

export function pressInRecording(event: KeyboardEvent, session: Session): void {
  const id = bound(event)?.act;
  const action = id && SHORTCUTS[id];
  // `press` refuses an action that changes a read-only run.
  if (!action || action.inRecording === 'works' || 'command' in action || action.changesRun) press(event, session);
  else if (action.inRecording === 'refused' && shortcutOf(event) !== undefined) void session.fork();
}
