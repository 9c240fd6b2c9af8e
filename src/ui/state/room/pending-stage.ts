/** The page draws no stage until its first picture is final, so that the picture neither moves nor changes while a link opens. */
import { useLayoutEffect } from 'react';
import { useSession } from '../context/use-session.ts';
import { sessionState } from '../run-state.ts';

interface PendingStage {
  /** The run is being computed, or something that decides the size of its picture is still loading. */
  readonly awaitsRun: boolean;
  /** A lesson, or a screen beside the stage, has not taken its room yet. */
  readonly awaitsScreen: boolean;
}

/** Only `prepareStage` sets these to true, and only before the page is first drawn. */
export const pendingStage = sessionState<PendingStage>({ awaitsRun: false, awaitsScreen: false });

export function useIsStagePending(): boolean {
  return pendingStage.useValue(({ awaitsRun, awaitsScreen }) => awaitsRun || awaitsScreen);
}

/** A screen calls this to say when it has its final size, and has opened its run if it has one. */
export function useScreenIsReady(isReady: boolean): void {
  const session = useSession();
  useLayoutEffect(() => {
    if (isReady) pendingStage.set(session, { awaitsScreen: false });
  }, [session, isReady]);
}
