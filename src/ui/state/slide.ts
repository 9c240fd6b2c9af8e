/** The layout of the stage in a presentation. */
import { createContext } from 'react';

export interface SlideLayout {
  /** Shows the leader's nextIndex, matchIndex and progress states, and the consistency check. */
  readonly showsProgress: boolean;
  /** In the Logs view, the ring takes half of the stage. */
  readonly hasLargeRing: boolean;
}

/** Undefined outside a presentation. */
export const SlideContext = createContext<SlideLayout | undefined>(undefined);
