/** Lets a view that divides a step into substeps put their sentences into the narration. */
import { useLayoutEffect } from 'react';
import { useSession } from '../context/use-session.ts';
import { sessionState } from '../run-state.ts';

export interface SubstepNarration {
  readonly headline: string;
  readonly reason: string;
  /** A scene opens at this substep, so its name and note keep their places. */
  readonly isScene: boolean;
}

const shown = sessionState<{ readonly substep: SubstepNarration | undefined }>({ substep: undefined });

export function useSubstep(): SubstepNarration | undefined {
  return shown.useValue().substep;
}

/** Undefined leaves the narration to the step. */
export function useNarrateSubstep(substep: SubstepNarration | undefined): void {
  const session = useSession();
  const { headline, reason = '', isScene = false } = substep ?? {};
  useLayoutEffect(() => {
    if (headline === undefined) return undefined;
    shown.set(session, { substep: { headline, reason, isScene } });
    return () => shown.set(session, { substep: undefined });
  }, [session, headline, reason, isScene]);
}
