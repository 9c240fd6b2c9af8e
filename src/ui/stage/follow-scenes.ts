/** Lets the scenes direct the stage: a scene with a new view ends the user's choice. */

import { useEffect } from 'react';
import { isClusterView, isViewAvailable, type StageView } from '#scenario';
import type { Session } from '#session';
import { scriptedView } from '../current-view.ts';
import { useSession, useSetup } from '../session-context.tsx';
import { sessionState } from '../state/run-state.ts';
import { scenesOf } from '../state/scenes/scene.ts';

/** A view that the host has chosen for all scenes. `view` is undefined if `text` names none. */
export const fixedView = sessionState<{ readonly text?: string | undefined; readonly view?: StageView | undefined }>({});

/** Returns the text of the fixed view if it names no view of this cluster. */
export function useRejectedView(): string | undefined {
  const setup = useSetup();
  const { text, view } = fixedView.useValue();
  return view !== undefined && isViewAvailable(view.name, setup) ? undefined : text;
}

/** Returns the stage to the scenario's view, unless the host has fixed the current one. */
export function endViewChoice(session: Session): void {
  const { view } = session.store.getState();
  if (view !== null && view !== fixedView.get(session).view) session.chooseView(null);
}

/** A change between `cluster` and `logs` leaves a choice of either alone, so that the stage keeps its proportion. */
function endsChoice(choice: StageView, from: StageView, to: StageView): boolean {
  const isOneView = [choice, from, to].every(({ name }) => isClusterView(name));
  return from.target !== to.target || (from.name !== to.name && !isOneView);
}

export function useFollowScenes(): void {
  const session = useSession();
  useEffect(
    () =>
      session.store.subscribe(({ cursor, view, runId, versus }, before) => {
        // When another run opens, the scenes are still those of the old one.
        if (runId !== before.runId) return;
        // Scenes describe one run, so they do not direct a comparison.
        if (versus !== null) return;
        if (view === null || cursor === before.cursor || cursor > scenesOf(session).lastDescribedFrame) return;
        if (endsChoice(view, scriptedView(session, before.cursor), scriptedView(session, cursor))) endViewChoice(session);
      }),
    [session],
  );
}
