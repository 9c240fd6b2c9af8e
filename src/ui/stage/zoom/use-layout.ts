/** Where everything on the stage stands, by the number of nodes and the zoom; the same object until something has to move. */

import { useMemo } from 'react';
import type { NodeId } from '#raft';
import type { Frame } from '#sim';
import type { ArcOrder, StageLayout } from '#view/stage';
import { arcLayout, FOCUS_ABOVE, focusOf, hubOf, insetLayout, levelOf, movedLayout, ringLayout, sectorsOf } from '#view/stage';
import { useChosen } from './focus.ts';
import { FIT, useLook } from './zoom.ts';

interface Size {
  readonly width: number;
  readonly height: number;
}

export function useStageLayout(frame: Frame, { width, height }: Size, isInset = false): StageLayout {
  const look = useLook();
  const { zoom, offset } = isInset ? FIT : look;
  const chosen = useChosen();
  const count = frame.nodes.length;
  // Selecting a node does not enlarge it, because it would move from under the pointer.
  const focus = count > FOCUS_ABOVE ? focusOf(frame, chosen) : [];
  const level = levelOf(count, zoom, Math.min(width, height));
  const grown = Math.max(1, zoom);
  const order = useOrder(frame, level === 'arc' || level === 'field', focus);
  const layout = useMemo((): StageLayout => {
    if (isInset) return order === undefined ? insetLayout(count, width, height) : { ...arcLayout(order, 'field', width, height), isInset };
    const [wide, high] = [width * grown, height * grown];
    if (order === undefined) return ringLayout(count, wide, high, level === 'ring' ? Math.min(7, count) : Math.max(8, Math.min(15, count)));
    return arcLayout(order, level === 'field' ? 'field' : 'arc', wide, high);
  }, [isInset, order, level, count, width, height, grown]);
  // What is drawn outside stays outside: the picture's own size is the stage's.
  return useMemo(() => ({ ...movedLayout(layout, { x: -offset.x, y: -offset.y }), width, height }), [layout, offset, width, height]);
}

/** Changes its identity only when somebody changes place. */
function useOrder(frame: Frame, wanted: boolean, focus: readonly NodeId[]): ArcOrder | undefined {
  const order = wanted ? { sectors: sectorsOf(frame), leader: hubOf(frame), focus } : undefined;
  const key = JSON.stringify(order);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key says all that is in it.
  return useMemo(() => order, [key]);
}
