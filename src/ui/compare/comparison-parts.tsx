/** The parts of a comparison that the layouts mount. They load when a comparison opens. */
import { type ReactNode, useSyncExternalStore } from 'react';
import { loadComparison, loadTransfer } from '#session';
import { lazy, partOf } from '../controls/loading/lazy.ts';
import { SessionContext, useSession, useSessionState } from '../session-context.tsx';
import { useComparison } from '../state/comparison/comparison.ts';
import { useSidePanel } from '../tabs.ts';

// Prefetched, so that a run can still be changed or compared after the network has gone.
partOf(loadTransfer);
partOf(loadComparison);

const Loader = lazy(async () => (await import('./compared-screen.ts')).ComparisonLoader);

export const ComparedStage = lazy(async () => (await import('./compared-screen.ts')).ComparedStage);
export const ComparedWords = lazy(async () => (await import('./compared-screen.ts')).ComparedWords);
export const StoryPlayer = lazy(async () => (await import('./compared-screen.ts')).StoryPlayer);

/** Opens the comparison that the session asks for. */
export function ComparisonLoader(): ReactNode {
  const isWanted = useSessionState(({ versus }) => versus !== null);
  return isWanted && <Loader />;
}

/** The inspector shows the run in which something is selected. Every tool works on the first run. */
export function InspectedRun({ children }: { readonly children: ReactNode }): ReactNode {
  const first = useSession();
  const second = useComparison()?.comparison.sessions[1] ?? first;
  const hasSelection = useSyncExternalStore(second.store.subscribe, () => second.store.getState().selection !== null);
  const isInspector = useSidePanel(({ pane, tool }) => pane === 'inspector' && (tool === null || tool === 'why'));
  return <SessionContext value={hasSelection && isInspector ? second : first}>{children}</SessionContext>;
}
