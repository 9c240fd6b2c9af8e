/** The nodes of a large cluster that the user wants to see in full. */

import type { NodeId } from '#raft';
import type { Session } from '#session';
import { FOCUS_MOST } from '#view/stage';
import { runState } from '../../../state/run-state.ts';

const store = runState<{ readonly nodes: readonly NodeId[] }>({ nodes: [] });

/** The last chosen first. */
export function useChosen(): readonly NodeId[] {
  return store.useValue().nodes;
}

export function keepInFocus(session: Session, node: NodeId): void {
  store.set(session, ({ nodes }) => ({ nodes: [node, ...nodes.filter((id) => id !== node)].slice(0, FOCUS_MOST) }));
}

export function letGo(session: Session, node: NodeId): void {
  store.set(session, ({ nodes }) => ({ nodes: nodes.filter((id) => id !== node) }));
}
