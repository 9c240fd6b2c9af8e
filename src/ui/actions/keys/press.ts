/** Runs the shortcut that a key is bound to, unless the key belongs to the focused control. */

import type { Session } from '#session';
import { consume } from '../../controls/screen-keys.ts';
import { secondSessionOf } from '../../state/comparison/comparison.ts';
import { stageScene } from '../../state/stage-scene.ts';
import { NODE_ACTIONS } from '../node-actions.ts';
import { runShortcut } from '../run-shortcut.ts';
import { digitOf, shortcutOf } from './shortcut-of.ts';

export function press(event: KeyboardEvent, session: Session): void {
  const act = shortcutOf(event);
  if (act === undefined) return;
  consume(event);
  const digit = digitOf(event);
  if (digit === undefined) void runShortcut(act in NODE_ACTIONS ? selectingSession(session) : session, act);
  else if (!stageScene.get(session).isHidden) session.select({ type: 'node', node: digit });
}

/** In a comparison, the selected node may be one of the second run. */
function selectingSession(session: Session): Session {
  const second = secondSessionOf(session);
  return second?.store.getState().selection ? second : session;
}
