/** What is found in the frames of a run, kept up with it: found once for each session, however many panels ask. */
import type { Session } from '#session';
import type { ClusterSetup, Frame, FrameNumber } from '#sim';
import { useSession, useSessionState } from './session-context.tsx';

/** Gives what is known up to frame `head`, from what was known before; the same object when there is nothing to add. */
type Extend<T> = (known: T | undefined, frameAt: (number: FrameNumber) => Frame, head: FrameNumber, setup: ClusterSetup) => T;

/** For who asks now and then. */
export function keptUp<T>(extend: Extend<T>): (session: Session) => T {
  const found = new WeakMap<Session, T>();
  return (session) => {
    const known = extend(found.get(session), (number) => session.frame(number), session.store.getState().head, session.setup());
    found.set(session, known);
    return known;
  };
}

/** Who names the `part` that it shows is not drawn anew for the rest. */
export function alongRun<T>(extend: Extend<T>): <Part = T>(part?: (known: T) => Part) => Part {
  const knownOf = keptUp(extend);
  return function useAlongRun<Part = T>(part: (known: T) => Part = (known) => known as unknown as Part) {
    const session = useSession();
    return useSessionState(() => part(knownOf(session)));
  };
}
