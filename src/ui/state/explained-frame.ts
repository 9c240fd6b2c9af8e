import type { Frame } from '#sim';
import { useSession, useSessionState } from '../session-context.tsx';
import { useMoreDetail } from './layout.ts';
import { useShownFrame } from './shown-frame.ts';

/** Returns the frame that the narration is about, and the one before. After a disk write, that is the decision which was written. */
export function useExplainedFrame(): readonly [frame: Frame, previous: Frame | undefined] {
  const session = useSession();
  const decision = useSessionState(({ cursor }) => session.keyEvents().at(cursor)?.decision);
  return useShownFrame(useMoreDetail() ? undefined : decision);
}
