/** Free play: a command has changed the run of a slide or a lesson. The arrows then step through the changed run until the user returns. */
import { useLayoutEffect } from 'react';
import { lastCommonFrame, type Session, type SessionState, type SlidePlace } from '#session';
import type { FrameNumber } from '#sim';
import { useSession, useSessionState } from '../../session-context.tsx';

function isFreePlay({ slidePlace, original }: SessionState): boolean {
  return slidePlace !== null && original !== null;
}

/** Returns the frame after which free play began; undefined outside free play. A changed rule or a comparison changes it from its start. */
export function freePlayStart(session: Session): FrameNumber | undefined {
  const state = session.store.getState();
  if (state.original === null || !isFreePlay(state)) return undefined;
  if (state.versus !== (state.original.versus ?? null)) return 0;
  return Math.max(0, lastCommonFrame(state.original.scenario, session.scenario()));
}

export function useIsFreePlay(): boolean {
  return useSessionState(isFreePlay);
}

/** Makes any change of the run free play while the caller is mounted and `place` is defined. */
export function useSlide(place: SlidePlace | undefined): void {
  const session = useSession();
  useLayoutEffect(() => {
    if (place === undefined) return undefined;
    session.setSlidePlace(place);
    return () => {
      // A rule that opens over a lesson sets its own place before the lesson has let go.
      if (session.store.getState().slidePlace === place) session.setSlidePlace(null);
    };
  }, [session, place]);
}
