/** Runs the shortcut that a key is bound to, unless the key belongs to the focused control. */

import type { Session } from '#session';
import { consume } from '../../controls/screen-keys.ts';
import { reportForbidden } from '../../state/allowed-commands.ts';
import { secondSessionOf } from '../../state/comparison.ts';
import { stageScene } from '../../state/stage-scene.ts';
import { actionStatus, runAction, type Shortcut } from '../action.ts';
import { actionContext } from '../context.ts';
import { NODE_ACTIONS } from '../node-actions.ts';
import { SHORTCUTS } from '../shortcuts.ts';
import { digitOf, shortcutOf } from './shortcut-of.ts';

export function press(event: KeyboardEvent, session: Session): void {
  const act = shortcutOf(event);
  if (act === undefined) return;
  consume(event);
  const digit = digitOf(event);
  if (digit === undefined) void runShortcut(SHORTCUTS[act], act in NODE_ACTIONS ? selectingSession(session) : session);
  else if (!stageScene.get(session).isHidden) session.select({ type: 'node', node: digit });
}

/** In a comparison, the selected node may be one of the second run. */
function selectingSession(session: Session): Session {
  const second = secondSessionOf(session);
  return second?.store.getState().selection ? second : session;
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
