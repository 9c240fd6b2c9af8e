/** The share of the stage that the user has given to the ring with the divider. */

import type { Session } from '#session';
import { runState } from '../run-state.ts';

/** Percentages of the stage that the ring takes. */
export const RING_SHARE = { min: 30, besideLargeLogs: 46, compared: 52, normal: 56, max: 70 } as const;

const divider = runState<{ readonly ringShare: number | undefined }>({ ringShare: undefined });

/** Undefined until the user moves the divider. */
export function useDividerShare(): number | undefined {
  return divider.useValue().ringShare;
}

/** Sets the ring's share until another run opens. Undefined restores the scenario's own. */
export function setRingShare(session: Session, share: number | undefined): void {
  const ringShare = share === undefined ? undefined : Math.min(RING_SHARE.max, Math.max(RING_SHARE.min, Math.round(share)));
  divider.set(session, { ringShare });
}
