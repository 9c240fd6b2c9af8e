/** Runs an action that has a key. Its key and its buttons both come here, so that they cannot differ. */
import type { Session } from '#session';
import { reportForbidden } from '../state/commands/allowed-commands.ts';
import { actionStatus, runAction } from './action.ts';
import { actionContext } from './context.ts';
import { type ActionId, SHORTCUTS } from './shortcuts.ts';

/** A key cannot look disabled, so a notice says why it is refused. */
export async function runShortcut(session: Session, id: ActionId): Promise<void> {
  const action = SHORTCUTS[id];
  // A pending command may make the action apply, as it does for Undo.
  if (actionStatus(action, actionContext(session)) === 'not-applicable') await session.idle();
  const context = actionContext(session);
  const status = actionStatus(action, context);
  // A read-only session answers any change with its own notice.
  if (status === 'read-only') await session.fork();
  else if (status === 'forbidden') reportForbidden(session);
  else runAction(action, context);
}
