/** The folded bands of the space-time diagram that the user has opened. */
import type { Band } from '#view/space-time';
import { runState } from '../../state/run-state.ts';

interface Options {
  readonly opened: readonly Band[];
}

export const diagramOptions = runState<Options>({ opened: [] });
