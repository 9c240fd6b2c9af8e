/** What the nodes have saved and sent, and who has written what, as far as the run is when a frame is drawn. */
import { useMemo } from 'react';
import type { Frame } from '#sim';
import { keptUp } from '#ui/along-run.ts';
import { useSession } from '#ui/session-context.tsx';
import { extendTraffic, extendWrites, type Traffic, type Writes } from '../view/index.ts';

export const trafficOf = keptUp(extendTraffic);
const writesOf = keptUp(extendWrites);

export function useTraffic(frame: Frame): Traffic {
  const session = useSession();
  // biome-ignore lint/correctness/useExhaustiveDependencies: asked anew with each frame.
  return useMemo(() => trafficOf(session), [session, frame]);
}

export function useWrites(frame: Frame): Writes {
  const session = useSession();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the same.
  return useMemo(() => writesOf(session), [session, frame]);
}
