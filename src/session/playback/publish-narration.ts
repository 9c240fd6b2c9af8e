import type { StoreApi } from 'zustand/vanilla';
import type { Narration } from '../state/narration.ts';
import type { SessionState } from '../state/store.ts';
import { isSameMoment } from './moments.ts';

/** Sets the store's narration, unless it would say the same as before. */
export function publishNarration(store: StoreApi<SessionState>, telling: Narration): void {
  const { telling: told } = store.getState();
  // A moment gains parts as the run grows, such as further votes, and its headline counts them.
  const hasSameParts = isSameMoment(told.moment, telling.moment) && told.moment?.parts.length === telling.moment?.parts.length;
  const hasSameState = (['leap', 'isPast', 'calm', 'isStill', 'heldSince', 'playedFrom', 'scene'] as const).every(
    (key) => told[key] === telling[key],
  );
  const hasSameGoal = told.comingScene?.frame === telling.comingScene?.frame;
  if (!hasSameParts || !hasSameState || !hasSameGoal) store.setState({ telling });
}
