/** The keys of the page, as far as they look; for those that would change something the run says why it cannot. */
import { useEffect } from 'react';
import type { Session } from '#session';
import type { ActionId } from '../actions/shortcuts.ts';
import { bound } from '../keys/bindings.ts';
import { press, shortcutOf } from '../keys/press.ts';

const LOOKING = new Set<ActionId>([
  ...(['play', 'next', 'previous', 'nextDelivery', 'previousDelivery', 'nextTerm', 'previousTerm', 'start', 'end'] as const),
  ...(['slower', 'faster', 'node', 'nextMessage', 'previousMessage', 'fit', 'deselect'] as const),
  // They ask the run itself, which refuses.
  ...(['crash', 'timeout', 'freeze', 'transfer', 'snapshot', 'healAll', 'fork', 'undo', 'redo', 'drop', 'duplicate', 'hold'] as const),
]);
const REFUSED = new Set<ActionId>(['why', 'whyNot', 'compare', 'client', 'lasso']);

export function useRecordingKeys(session: Session): void {
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      const act = bound(event)?.act;
      if (act === undefined || LOOKING.has(act)) press(event, session);
      else if (REFUSED.has(act) && shortcutOf(event) !== undefined) void session.fork();
    };
    window.addEventListener('keydown', listen);
    return () => window.removeEventListener('keydown', listen);
  }, [session]);
}
