import type { NodeId } from '#raft';
import { useSides } from '../../state/sides.ts';
import { useValueBeforeDrawing } from '../../state/tools/drawing-tool.ts';

/** Returns the sides that the stage sets apart. One ring stays whole while the user clicks its links, so that none moves from under the pointer. */
export function useDrawnSides(): readonly (readonly NodeId[])[] {
  const sides = useSides();
  const before = useValueBeforeDrawing(sides);
  return before.length === 1 && before.flat().length === sides.flat().length ? before : sides;
}
