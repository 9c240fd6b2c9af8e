/** Whether the logs are drawn. The view, an open sheet and the size of the window can each hide them. */

import { useLayoutEffect } from 'react';
import { useSession } from './context/use-session.ts';
import { sessionState } from './run-state.ts';

const shown = sessionState({ grids: 0 });

export function useAreLogsShown(): boolean {
  return shown.useValue().grids > 0;
}

/** Reports the logs as drawn while the caller is mounted. */
export function useReportLogsShown(): void {
  const session = useSession();
  useLayoutEffect(() => {
    const add = (count: number): void => shown.set(session, { grids: shown.get(session).grids + count });
    add(1);
    return () => add(-1);
  }, [session]);
}
