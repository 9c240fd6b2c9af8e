/** Where the nodes of one ring stand, by the number of nodes and the zoom; the same object until something has to move. */

import { useMemo } from 'react';
import type { NodeId } from '#raft';
import type { Frame } from '#sim';
import type { ArcOrder, Box, StageLayout } from '#view/stage';
import {
  arcLayout,
  dividedRing,
  FOCUS_ABOVE,
  focusOf,
  heightOf,
  hubOf,
  levelOf,
  MOST_IN_BANDS,
  movedLayout,
  ringLayout,
  sectorsOf,
  widthOf,
} from '#view/stage';
import { FIT, useLook } from '../../../actions/zoom.ts';
import { useSides } from '../../../state/sides.ts';
import { useChosen } from './focus.ts';

/** `planned`: the layout of bands or rows, which cannot be zoomed. */
export function useStageLayout(frame: Frame, box: Box, planned: StageLayout | undefined, isInset: boolean): StageLayout {
  const look = useLook();
  const { zoom, offset } = isInset ? FIT : look;
  const [width, height] = [widthOf(box), heightOf(box)];
  const sides = useSides();
  const chosen = useChosen();
  const count = frame.nodes.length;
  // Selecting a node does not enlarge it, because it would move from under the pointer.
  const focus = count > FOCUS_ABOVE ? focusOf(frame, chosen) : [];
  const grown = Math.max(1, zoom);
  const level = levelOf(count, count > MOST_IN_BANDS ? zoom : grown, Math.min(width, height));
  const order = useOrder(frame, level === 'arc' || level === 'field', focus);
  const layout = useMemo((): StageLayout => {
    const [wide, high] = [width * grown, height * grown];
    if (planned !== undefined) return planned;
    if (order !== undefined) return arcLayout(order, level === 'field' || isInset ? 'field' : 'arc', wide, high);
    const seen = level === 'ring' ? Math.min(7, count) : Math.max(8, Math.min(15, count));
    return sides.length > 1 && sides.flat().length === count ? dividedRing(sides, wide, high, seen) : ringLayout(count, wide, high, seen);
  }, [planned, isInset, order, sides, level, count, width, height, grown]);
  const { left, right, bottom } = box;
  return useMemo(() => {
    if (layout === planned) return layout;
    // The picture ends where its box does.
    const moved = { ...movedLayout(layout, { x: left - offset.x, y: -offset.y }), width: right, height: bottom };
    return isInset && count > MOST_IN_BANDS ? { ...moved, isInset } : moved;
  }, [layout, planned, isInset, count, offset, left, right, bottom]);
}

/** Changes its identity only when somebody changes place. */
function useOrder(frame: Frame, wanted: boolean, focus: readonly NodeId[]): ArcOrder | undefined {
  const order = wanted ? { sectors: sectorsOf(frame), leader: hubOf(frame), focus } : undefined;
  const key = JSON.stringify(order);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key says all that is in it.
  return useMemo(() => order, [key]);
}
