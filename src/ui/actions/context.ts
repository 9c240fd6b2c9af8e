/** Builds the context of actions from the session and the page. */

import type { NodeId } from '#raft';
import type { Session } from '#session';
import { useFrame, useSession, useSessionState } from '../session-context.tsx';
import { isAllowed } from '../state/commands/allowed-commands.ts';
import { stageScene, useChallengeRule } from '../state/stage-scene.ts';
import type { ActionContext } from './action.ts';
import * as page from './page-controls.ts';

/** Returns the context at this moment. `node` replaces the selected node. */
export function actionContext(session: Session, node?: NodeId): ActionContext {
  const state = session.store.getState();
  const { selection, cursor } = state;
  return {
    session,
    state,
    frame: session.frame(cursor),
    node: node ?? (selection?.type === 'node' ? selection.node : undefined),
    allows: (command) => isAllowed(command, session.setup(), stageScene.get(session).challengeRule),
    isRunHidden: stageScene.get(session).isHidden,
    page,
  };
}

/** Returns the context, and renders again when a condition may have changed. */
export function useActionContext(node?: NodeId): ActionContext {
  useSessionState((state) => state);
  useChallengeRule();
  return { ...actionContext(useSession(), node), frame: useFrame() };
}
