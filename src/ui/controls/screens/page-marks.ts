/** The attributes that end-to-end tests wait for: the step shown, and that nothing is pending. They change with every frame, so React does not render them. */

import { type RefObject, useEffect } from 'react';
import type { Session } from '#session';
import { useSession } from '../../session-context.tsx';
import { secondSessionOf, useIsStoryLoading } from '../../state/comparison/comparison.ts';
import { useIsStagePending } from '../../state/room/pending-stage.ts';
import { useIsWholeScreen } from '../../state/room/ring-first.tsx';
import { loadPresetScenes } from '../../state/scenes/preset-scenes.ts';
import { arrival, isArriving } from '../../state/steps/arrival.ts';

/** Puts the attributes on `root`. This is a component so that a change of what it waits for renders nothing else. */
export function StateAttributes({ root }: { readonly root: RefObject<HTMLElement | null> }): null {
  const session = useSession();
  const isWholeScreen = useIsWholeScreen();
  const isStoryLoading = useIsStoryLoading();
  const isDrawn = !useIsStagePending() && isWholeScreen && !isStoryLoading;
  useEffect(() => {
    const element = root.current;
    if (element === null) return;
    let turn = 0;
    let stopSecond: (() => void) | undefined;
    const write = (marks: Readonly<Record<string, string>>): void => {
      for (const [name, value] of Object.entries(marks)) if (element.dataset[name] !== value) element.dataset[name] = value;
    };
    const mark = (): void => {
      const { cursor, head } = session.store.getState();
      write({ frame: `${cursor}`, head: `${head}`, hash: session.frame(cursor).hash.toString(16) });
      markPending();
    };
    const markPending = (): void => {
      const { status, playing, canUndo } = session.store.getState();
      const now = ++turn;
      write({ settled: 'false' });
      if (!isDrawn || playing || status !== 'ready' || isArriving(session)) return;
      void Promise.all([session.settled(), loadPresetScenes(session).catch(() => undefined)]).then(() => {
        if (now !== turn) return;
        const second = secondSessionOf(session);
        stopSecond?.();
        stopSecond = second && arrival.subscribe(second, mark);
        if (second !== undefined && isArriving(second)) return;
        Object.assign(element.dataset, { second: secondStepOf(session), canUndo, settled: 'true' });
      });
    };
    mark();
    // A task, such as a step that waits for a worker, may change nothing in the store until it ends.
    const stops = [session.store.subscribe(mark), arrival.subscribe(session, mark), session.parts?.queue.onEnqueue(markPending)];
    return () => {
      turn += 1;
      for (const stop of [...stops, stopSecond]) stop?.();
      // A screen under a rule stays in the document.
      for (const name of ['frame', 'head', 'hash', 'second', 'canUndo', 'settled']) delete element.dataset[name];
    };
  }, [session, root, isDrawn]);
  return null;
}

/** Returns the step and the hash that a comparison's second run shows; empty outside a comparison. */
function secondStepOf(session: Session): string {
  const second = secondSessionOf(session);
  const frame = second?.frame(second.store.getState().cursor);
  return frame === undefined ? '' : `${frame.number} ${frame.hash.toString(16)}`;
}
