/** The display options of the space-time diagram. They are kept while it is closed; another run resets the zoom and following. */

import type { Session } from '#session';
import type { AxisMode } from '#view/space-time';
import { runState } from '../state/run-state.ts';

interface Options {
  readonly mode: AxisMode;
  /** 1 = as designed. */
  readonly zoom: number;
  /** Time goes downwards; undefined: as the box is shaped. */
  readonly down: boolean | undefined;
  readonly follow: boolean;
  readonly list: boolean;
}

/** Half and four times as designed: arrows lie flat, or an event fills the window. */
const ZOOM = { least: 0.5, most: 4, by: 1.4 };

const store = runState<Options>({ mode: 'elide', zoom: 1, down: undefined, follow: true, list: false }, ({ mode, down, list }) => ({
  mode,
  down,
  list,
}));

export function useOptions(): Options {
  return store.useValue();
}

export function setOptions(session: Session, change: Partial<Options>): void {
  store.set(session, change);
}

export function zoomBy(session: Session, direction: 1 | -1): void {
  const { zoom } = store.get(session);
  const wanted = direction > 0 ? zoom * ZOOM.by : zoom / ZOOM.by;
  store.set(session, { zoom: Math.min(ZOOM.most, Math.max(ZOOM.least, wanted)) });
}
