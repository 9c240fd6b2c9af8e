/** Which event comes from which, kept up with the run from the first time that somebody asks. */

import { type Causality, extendCausality } from '#view/frame';
import { keptUp } from '../../along-run.ts';
import { useSession, useSessionState } from '../../session-context.tsx';

/** All callers share one index, so it follows the session's own head. The head of a caller's store may lag behind it. */
const causalityOf = keptUp(extendCausality);

/** Undefined while nobody wants it. */
export function useCausality(wanted: boolean): Causality | undefined {
  const session = useSession();
  return useSessionState(() => (wanted ? causalityOf(session) : undefined));
}
