/** The page's `?view=` parameter. Unlike a choice in the link, it stays when the scenes change. */
import { useEffect, useLayoutEffect } from 'react';
import { isEmbedded, pageParameter } from '#page/address.ts';
import { parseView } from '#scenario';
import type { Session } from '#session';
import { useSession, useSessionState } from '../../session-context.tsx';
import { fixedView } from '../../stage/follow-scenes.ts';
import { useLesson } from '../../state/open-lesson.ts';

const VIEW_PARAMETER = pageParameter('view') ?? undefined;
const FIXED_VIEW = parseView(VIEW_PARAMETER ?? '');

let isApplied = false;

/** Chooses the parameter's view for the open run, unless its link has chosen one. */
export function applyViewParameter(session: Session): void {
  if (FIXED_VIEW !== undefined && session.store.getState().view === null) session.chooseView(FIXED_VIEW);
}

/** An embed applies the parameter to every run that it opens; the page applies it to the first, or to the lesson of its address. */
export function useViewParameter(): void {
  const session = useSession();
  const { open: lesson } = useLesson();
  const name = useSessionState((state) => (state.status === 'opening' ? undefined : state.name));
  useLayoutEffect(() => fixedView.set(session, { text: VIEW_PARAMETER, view: FIXED_VIEW }), [session]);
  useEffect(() => {
    if (name === undefined || isApplied) return;
    isApplied = !isEmbedded() && lesson === null;
    applyViewParameter(session);
  }, [session, name, lesson]);
}
