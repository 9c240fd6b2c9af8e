/** Which event comes from which, kept up with the run from the first time that somebody asks. */

import type { Session } from '#session';
import type { Causality } from '#view/frame';
import { lazyCode } from '../loading/lazy.ts';
import { useSession, useSessionState } from '../session-context.tsx';

const indexes = new WeakMap<Session, Causality>();
export const useCauseLibrary = lazyCode(() => import('./causes.ts'));

/** Undefined while nobody wants it, and until it is here. */
export function useCausality(wanted: boolean): Causality | undefined {
  const session = useSession();
  const causes = useCauseLibrary(wanted);
  return useSessionState(({ head }) => {
    if (!wanted || causes === undefined) return undefined;
    const index = causes.extendCausality(indexes.get(session), (number) => session.frame(number), head);
    indexes.set(session, index);
    return index;
  });
}
