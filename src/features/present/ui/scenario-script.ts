/** Lets the presenter change a presented scenario, and return to it. */
import { useEffect, useState } from 'react';
import type { Scenario } from '#scenario';
import { lastCommonFrame } from '#session';
import { useScript } from '#ui/kit/free-play.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';

/** The script is the run as it was when the presentation began, or when another run opened in it. */
export function useScenarioScript(isWanted: boolean): void {
  const session = useSession();
  const [script, setScript] = useState<Scenario>();
  const run = useSessionState(({ status }) => (status === 'ready' ? session.scenario() : undefined));
  useEffect(() => {
    if (run !== undefined) setScript((old) => (old?.name === run.name && lastCommonFrame(old, run) >= 0 ? old : run));
  }, [run]);
  useScript(isWanted ? script : undefined, async (changedAt) => {
    const { bookmarks } = session.store.getState();
    await session.openScenario(script as Scenario, changedAt, { addsBrowserEntry: false });
    session.bookmarks.replace(bookmarks);
  });
}
