/** The frame shown; while the run plays only a few times a second, so that what is read can be read, and costs little. */

import { useCallback, useSyncExternalStore } from 'react';
import { isMoving } from '#session';
import type { Frame } from '#sim';
import { useSession } from '#ui/session-context.tsx';

/** Milliseconds between two frames. */
const CALM = 250;

export function useCalmFrame(): Frame {
  const session = useSession();
  const subscribe = useCallback(
    (changed: () => void) => {
      let timer: ReturnType<typeof setTimeout> | undefined;
      const tell = () => {
        clearTimeout(timer);
        timer = undefined;
        changed();
      };
      const stop = session.store.subscribe((state) => {
        if (!isMoving(state)) tell();
        else timer ??= setTimeout(tell, CALM);
      });
      return () => {
        clearTimeout(timer);
        stop();
      };
    },
    [session],
  );
  return useSyncExternalStore(subscribe, () => session.frame(session.store.getState().cursor));
}
