/** The display options of the space-time diagram. True time outlasts a run; opened bands do not. */
import type { Band } from '#view/space-time';
import { runState } from '../../state/run-state.ts';

interface Options {
  readonly isTrueTime: boolean;
  readonly opened: readonly Band[];
}

export const diagramOptions = runState<Options>({ isTrueTime: false, opened: [] }, ({ isTrueTime }) => ({ isTrueTime }));
