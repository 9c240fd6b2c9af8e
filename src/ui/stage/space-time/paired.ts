/** The diagrams of an open comparison. */

import { useCallback, useSyncExternalStore } from 'react';
import { mapPair, type Pair } from '#sim';
import { type Diagram, type DiagramOptions, pairedDiagrams } from '#view/space-time';
import type { Catalogue } from '#view/text';
import type { OpenComparison } from '../../state/comparison/comparison.ts';
import { cursorOf, runWithoutScenes } from '../../state/comparison/comparison.ts';
import { diagramOptions } from './options.ts';

/** A band that the user has opened in either diagram is open in both. */
export function diagramsOf({ comparison, alignment, rule }: OpenComparison, text: Catalogue, options: DiagramOptions): Pair<Diagram> {
  const { sessions } = comparison;
  const paired = {
    runs: mapPair(sessions, runWithoutScenes),
    alignment,
    difference: comparison.difference(),
    isMinimal: rule !== undefined,
  };
  const opened = sessions.flatMap((session) => diagramOptions.get(session).opened);
  return pairedDiagrams(paired, mapPair(sessions, cursorOf), text, { ...options, opened });
}

/** Returns a value that changes with either run's step, or with the bands that are open. Playback renders by the side's own frame. */
export function usePairedState(open: OpenComparison | undefined): string {
  const sessions = open?.comparison.sessions;
  const subscribe = useCallback(
    (listener: () => void) => {
      const stops = (sessions ?? []).flatMap((session) => [session.store.subscribe(listener), diagramOptions.subscribe(session, listener)]);
      return () => {
        for (const stop of stops) stop();
      };
    },
    [sessions],
  );
  return useSyncExternalStore(subscribe, () =>
    (sessions ?? [])
      .map((session) => `${session.store.getState().playing || cursorOf(session)} ${diagramOptions.get(session).opened.length}`)
      .join(),
  );
}
