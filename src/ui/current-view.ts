/** Decides which view fills the stage: the user's choice, else the lesson's, the scene's, or the default of the cluster. */

import { useMemo } from 'react';
import { defaultView, formatView, isClusterView, isViewAvailable, parseView, type StageView, type ViewName } from '#scenario';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { useSession, useSessionState } from './session-context.tsx';
import { sceneViewAt, useScenes } from './state/scenes/scene.ts';
import { stageScene, useStageScene } from './state/stage-scene.ts';

/** A comparison has room only for the cluster and the space-time diagram. */
export function canShowView(session: Session, name: ViewName): boolean {
  const fits = session.store.getState().versus === null || isClusterView(name) || name === 'space-time';
  return fits && isViewAvailable(name, session.setup());
}

/** Inside and Disk describe etcd's Raft, so they have nothing to show for another program. */
export function supportsNodeViews(session: Session): boolean {
  return session.setup().algorithm === undefined && canShowView(session, 'inside');
}

/** Returns the view that the lesson or the scenario asks for at a frame, whatever the user has chosen. */
export function scriptedView(session: Session, frame: FrameNumber = session.store.getState().cursor): StageView {
  const view = stageScene.get(session).view ?? sceneViewAt(session, frame);
  return view !== undefined && canShowView(session, view.name) ? view : defaultView(session.setup());
}

export function currentView(session: Session): StageView {
  const { view } = session.store.getState();
  // Undo can return to a cluster that lacks the chosen view.
  return view !== null && canShowView(session, view.name) ? view : scriptedView(session);
}

/** Returns the current view. The object changes only when the view does. */
export function useView(): StageView {
  const session = useSession();
  useScenes();
  useStageScene(({ view }) => view);
  const text = useSessionState(() => formatView(currentView(session)));
  return useMemo(() => parseView(text) ?? { name: 'cluster' }, [text]);
}

/** Switches to a view. Choosing the scenario's own view clears the choice, which keeps it out of the link. */
export function chooseView(session: Session, view: StageView): void {
  if (session.store.getState().versus !== null && !canShowView(session, view.name))
    return session.store.setState({ notice: { code: 'view-of-one-run', detail: '' } });
  const scripted = scriptedView(session);
  // With given logs the two names differ: `logs` is their editor.
  const isAlias = view.name === 'cluster' && scripted.name === 'logs' && session.setup().given === undefined;
  const isScripted = (isAlias || view.name === scripted.name) && (view.target ?? scripted.target) === scripted.target;
  session.chooseView(isScripted ? null : view);
}
