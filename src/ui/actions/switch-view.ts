/** Switches the main view of the stage. It knows only the views' names, so a view may offer the actions that call it. */
import { isFigureView, isNodeView, VIEW_NAMES, type ViewName } from '#scenario';
import type { Session } from '#session';
import { canShowView, chooseView, currentView, scriptedView, supportsNodeViews } from '../current-view.ts';
import { lookInside, nodeToLookInto } from '../state/inside.ts';

export function switchView(session: Session, name: ViewName): void {
  if (name === 'inside') lookInside(session, nodeToLookInto(session));
  else if (name === 'disk') chooseView(session, { name, target: nodeToLookInto(session) });
  else chooseView(session, { name });
}

/** Switches to the view after the current one, and from the last to the first. `logs` is a name of the cluster view. */
export function switchToNextView(session: Session): void {
  const isListed = (name: ViewName): boolean => name !== 'logs' && (!isFigureView(name) || name === scriptedView(session).name);
  const names = VIEW_NAMES.filter((name) => isListed(name) && (isNodeView(name) ? supportsNodeViews(session) : canShowView(session, name)));
  const { name } = currentView(session);
  switchView(session, names[(names.indexOf(name === 'logs' ? 'cluster' : name) + 1) % names.length] ?? 'cluster');
}
