/** The run's index and the timeline's scale, kept up with the run. */
import type { Session } from '#session';
import { extendRunIndex, type TimelineScale, timelineScale } from '#view/timeline';
import { alongRun } from '../along-run.ts';
import { useSession, useSessionState } from '../session-context.tsx';

export const useRunIndex = alongRun(extendRunIndex);

export function timelineScaleOf(session: Session): TimelineScale {
  // While a run is being replayed, its frames may end before the head.
  const last = session.frame(session.store.getState().head);
  return timelineScale(session.stopEvents(), last.number);
}

export function useTimelineScale(): TimelineScale {
  const session = useSession();
  return useSessionState(() => timelineScaleOf(session));
}
