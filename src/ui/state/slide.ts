/** The layout of the stage in a presentation. */
import { createContext } from 'react';

export interface SlideLayout {
  /** Shows the leader's nextIndex, matchIndex and progress states, and the consistency check. */
  readonly showsProgress: boolean;
  /** The logs take the larger share of the stage. */
  readonly hasLargeLogs: boolean;
}

/** Undefined outside a presentation. */
export const SlideContext = createContext<SlideLayout | undefined>(undefined);
