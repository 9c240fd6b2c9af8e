/**
 * The event that is told: where many groups share the nodes, the newest one of the region that is shown. Most events there are in other
 * regions and change nothing in this one, so what shows its nodes, messages and logs goes by this frame and is not drawn anew for them.
 */
import type { Session } from '#session';
import type { Frame, FrameNumber } from '#sim';
import { useSession, useSessionState } from '../../session-context.tsx';

export function shownFrame(session: Session, number: FrameNumber, region: number): Frame {
  const frame = session.frame(number);
  return frame.event.type === 'elsewhere' ? session.frame(frame.regions?.[region - 1]?.number ?? 0) : frame;
}

/** With the frame before it; undefined for the first. `at`: another frame than the one shown. */
export function useShownFrame(at?: FrameNumber): readonly [frame: Frame, previous: Frame | undefined] {
  const session = useSession();
  // Asked anew at every change of the store, since after an undo the same number may be another frame.
  const frame = useSessionState(({ cursor, region }) => shownFrame(session, at ?? cursor, region));
  return [frame, frame.number === 0 ? undefined : session.frame(frame.number - 1)];
}
