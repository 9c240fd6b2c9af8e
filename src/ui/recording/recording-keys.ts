/** Runs the shortcuts on a recording, as each action's `inRecording` says. */
import { useEffect } from 'react';
import type { Session } from '#session';
import { SHORTCUTS } from '../actions/shortcuts.ts';
import { bound } from '../keys/bindings.ts';
import { press, shortcutOf } from '../keys/press.ts';

export function useRecordingKeys(session: Session): void {
  useEffect(() => {
    const listen = (event: KeyboardEvent): void => {
      const id = bound(event)?.act;
      const action = id && SHORTCUTS[id];
      // `press` refuses an action that changes a read-only run.
      if (!action || action.inRecording === 'works' || 'command' in action || action.changesRun) press(event, session);
      else if (action.inRecording === 'refused' && shortcutOf(event) !== undefined) void session.fork();
    };
    window.addEventListener('keydown', listen);
    return () => window.removeEventListener('keydown', listen);
  }, [session]);
}
