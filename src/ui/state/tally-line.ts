/** Whether the stage has a line for the step's tally, under its logs or its ring. Without one, every tally stands at its node. */

import { useLayoutEffect } from 'react';
import { useSession } from './context/use-session.ts';
import { sessionState } from './run-state.ts';

const shown = sessionState({ lines: 0 });

export function useHasTallyLine(): boolean {
  return shown.useValue().lines > 0;
}

/** Reports such a line while the caller is mounted. */
export function useReportTallyLine(): void {
  const session = useSession();
  useLayoutEffect(() => {
    const add = (count: number): void => shown.set(session, { lines: shown.get(session).lines + count });
    add(1);
    return () => add(-1);
  }, [session]);
}
