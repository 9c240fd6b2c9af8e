/** When the stage shows the editor of given logs. */

import { useContext } from 'react';
import { isEmbedded } from '#page/address.ts';
import { useRoute } from '#page/route.ts';
import { useSession, useSessionState } from '../session-context.tsx';
import { useLesson } from '../state/open-lesson.ts';
import { usePresenting } from '../state/presenting.ts';
import { useScenes } from '../state/scene.ts';
import { SlideContext } from '../state/slide.ts';

/** Lessons, presentations and embeds show logs as their author set them, and without answers. */
export function useMayEditLogs(): boolean {
  const isInLesson = useLesson().open !== null;
  const isPresenting = usePresenting();
  const isOnSlide = useContext(SlideContext) !== undefined;
  const session = useSession();
  const isPlain = useSessionState(({ access }) => {
    const { etcd, regions, logs } = session.setup();
    return access === 'write' && !etcd && regions.length === 0 && logs === undefined;
  });
  return isPlain && !isInLesson && !isPresenting && !isOnSlide && !isEmbedded();
}

/** A run from given logs is edited while it is paused at its start. One with commands or scenes is not, because an edit drops them, unless it belongs to a draft, which keeps them. */
export function useIsEditingLogs(): boolean {
  const session = useSession();
  const isDraft = useRoute().parameters.draft !== undefined;
  const isAtStart = useSessionState(({ cursor, playing, acts, bookmarks }) => {
    const isStart = ['origin', 'boot'].includes(session.frame(cursor).event.type);
    return session.setup().given !== undefined && isStart && !playing && (isDraft || (acts === 0 && bookmarks.length === 0));
  });
  const hasScenes = useScenes().scenes.length > 0;
  return useMayEditLogs() && isAtStart && (isDraft || !hasScenes);
}
