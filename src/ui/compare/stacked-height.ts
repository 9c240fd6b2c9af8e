/** The room that the two diagrams of a comparison need, one above the other. */
import { useView } from '../current-view.ts';
import { useSetup } from '../session-context.tsx';

/** Pixels: the row of controls, each side's title with the rows of the client and the commands, and one lane. */
const HEIGHT = { controls: 46, side: 68, lane: 25 } as const;
/** Further lanes scroll. */
const MAX_LANES = 5;

/** Returns the least height of the stage in pixels, without the narration; 0 in any other view. */
export function useStackedHeight(): number {
  const isStacked = useView().name === 'space-time';
  const lanes = Math.min(useSetup().voters, MAX_LANES);
  return isStacked ? HEIGHT.controls + 2 * (HEIGHT.side + lanes * HEIGHT.lane) : 0;
}
