/** The drawing tool of the stage: whether the next stroke draws wherever it begins, and whether a line cuts one way only. */

import { useLayoutEffect, useRef } from 'react';
import type { Session } from '#session';
import { useSession } from '../context/use-session.ts';
import { runState, sessionState } from '../run-state.ts';

interface DrawingTool {
  /** In hand: strokes that begin on a node or a link draw too. Without it only those that begin on the ground do. */
  readonly armed: boolean;
  readonly oneWay: boolean;
}

const store = runState<DrawingTool>({ armed: false, oneWay: false });

export function useDrawingTool(): DrawingTool {
  return store.useValue();
}

/** Returns the value as it was when the user took the tool, for as long as the tool is in hand. */
export function useValueBeforeDrawing<Value>(value: Value): Value {
  const isInHand = store.useValue(({ armed }) => armed);
  const before = useRef(value);
  if (!isInHand) before.current = value;
  return before.current;
}

export function isDrawing(session: Session): boolean {
  return store.get(session).armed;
}

export function toggleDrawingTool(session: Session): void {
  store.set(session, ({ armed }) => ({ armed: !armed }));
}

export function dropDrawingTool(session: Session): void {
  store.set(session, { armed: false });
}

export function toggleOneWay(session: Session): void {
  store.set(session, ({ oneWay }) => ({ oneWay: !oneWay }));
}

const form = sessionState({ hasRows: false });

export function useHasRows(): boolean {
  return form.useValue().hasRows;
}

/** In rows, the tool draws nothing: the user picks the nodes of one side. */
export function useIsPicking(): boolean {
  const hasRows = useHasRows();
  return useDrawingTool().armed && hasRows;
}

export function useReportRows(hasRows: boolean): void {
  const session = useSession();
  useLayoutEffect(() => form.set(session, { hasRows }), [session, hasRows]);
}
