import { useEffect } from 'react';
import { useSession } from '../session-context.tsx';
import { isPresenting } from '../state/presenting.ts';
import { outlinedPanel, useStageScene } from '../state/stage-scene.ts';
import { closeSidePanel, revealTab } from '../tabs.ts';

/** Opens the panel that the scene points at, for as long as it does. */
export function useOutlinedPanel(): void {
  const session = useSession();
  const panel = useStageScene(({ outlined }) => outlinedPanel(outlined));
  useEffect(() => {
    if (panel === undefined || isPresenting()) return undefined;
    revealTab(panel);
    return () => {
      closeSidePanel();
      session.select(null);
    };
  }, [session, panel]);
}
