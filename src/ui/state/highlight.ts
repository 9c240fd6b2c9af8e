/** What the selection lights up at the frame shown; the same object while neither changes. */

import { useMemo } from 'react';
import type { Lit } from '#view/frame';
import { litBy } from '#view/frame';
import { useSession, useSessionState } from '../session-context.tsx';
import { useShownFrame } from './shown-frame.ts';

export function useHighlight(): Lit {
  const session = useSession();
  const [frame] = useShownFrame();
  const selection = useSessionState((state) => state.selection);
  return useMemo(() => {
    const event = selection?.type === 'event' ? session.frame(selection.frame) : undefined;
    return litBy(selection, frame, event);
  }, [session, selection, frame]);
}
