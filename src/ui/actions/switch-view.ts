/** Switches the main view of the stage. It knows only the views' names, so a view may offer the actions that call it. */
import type { NodeId } from '#raft';
import { isFigureView, isNodeView, VIEW_NAMES, type ViewName } from '#scenario';
import type { Session } from '#session';
import { canShowView, chooseView, currentView, scriptedView, supportsNodeViews } from '../current-view.ts';
import { defaultNode, lookInside, nodeToLookInto } from '../state/steps/inside.ts';

/** `nodeOf` chooses the node of Inside and Disk. */
export function switchView(session: Session, name: ViewName, nodeOf: (session: Session) => NodeId = defaultNode): void {
  if (name === 'inside') lookInside(session, nodeOf(session));
  else if (name === 'disk') chooseView(session, { name, target: nodeOf(session) });
  else chooseView(session, { name });
}

/** Switches to the view after the current one, and from the last to the first. `logs` is a name of the cluster view. */
export function switchToNextView(session: Session): void {
  const isListed = (name: ViewName): boolean => name !== 'logs' && (!isFigureView(name) || name === scriptedView(session).name);
  const names = VIEW_NAMES.filter((name) => isListed(name) && (isNodeView(name) ? supportsNodeViews(session) : canShowView(session, name)));
  const { name } = currentView(session);
  switchView(session, names[(names.indexOf(name === 'logs' ? 'cluster' : name) + 1) % names.length] ?? 'cluster', nodeToLookInto);
}
