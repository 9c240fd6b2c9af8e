import type { ReactNode } from 'react';
import { FOCUS_ABOVE } from '#view/stage';
import { Throttled, useSession, useSessionState } from '../../session-context.tsx';

/** A large cluster has several events in each animation frame. Only its messages and timers, on the overlay, follow all of them. */
export function useIsLargeCluster(): boolean {
  const session = useSession();
  return useSessionState(({ cursor }) => session.frame(cursor).nodes.length > FOCUS_ABOVE);
}

/** Its children follow playback at the rate of the ring, so that a sentence and the numbers beside it change together. */
export function WithRing({ children }: { readonly children: ReactNode }): ReactNode {
  return <Throttled when={useIsLargeCluster()}>{children}</Throttled>;
}
