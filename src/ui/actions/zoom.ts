/** The zoom and pan of the stage. */

import type { Session } from '#session';
import type { Point } from '#view/stage';
import { runState } from '../state/run-state.ts';

interface Look {
  /** 1 = the whole cluster fits. */
  readonly zoom: number;
  /** What is moved out of sight at the left and at the top, in pixels of the stage. */
  readonly offset: Point;
}

export const FIT: Look = { zoom: 1, offset: { x: 0, y: 0 } };
const store = runState(FIT);

export const ZOOM = { least: 0.5, most: 4, step: 1.25 } as const;

export function useLook(): Look {
  return store.useValue();
}

/** Nearer or farther by a factor; the point `at` of a stage of that size stays where it is. */
export function zoomBy(session: Session, factor: number, at: Point, size: { readonly width: number; readonly height: number }): void {
  const { zoom: old, offset } = store.get(session);
  const zoom = Math.max(ZOOM.least, Math.min(ZOOM.most, old * factor));
  if (Math.abs(zoom - 1) < 0.05) return fit(session);
  const move = (from: number, place: number, length: number) => {
    const most = Math.max(0, (zoom - 1) * length);
    return Math.max(0, Math.min(most, ((from + place) * zoom) / old - place));
  };
  store.set(session, { zoom, offset: { x: move(offset.x, at.x, size.width), y: move(offset.y, at.y, size.height) } });
}

export function panBy(session: Session, by: Point, size: { readonly width: number; readonly height: number }): void {
  const { zoom, offset } = store.get(session);
  const move = (from: number, delta: number, length: number) => Math.max(0, Math.min(Math.max(0, (zoom - 1) * length), from + delta));
  store.set(session, { offset: { x: move(offset.x, by.x, size.width), y: move(offset.y, by.y, size.height) } });
}

export function fit(session: Session): void {
  store.set(session, FIT);
}
