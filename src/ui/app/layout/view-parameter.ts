/** The page's `?view=` parameter. Unlike a choice in the link, it stays when the scenes change. */
import { useEffect, useLayoutEffect } from 'react';
import { isEmbedded, pageParameter } from '#page/address.ts';
import { parseView } from '#scenario';
import { useSession, useSessionState } from '../../session-context.tsx';
import { fixedView } from '../../stage/follow-scenes.ts';
import { useLesson } from '../../state/open-lesson.ts';

const VIEW_PARAMETER = pageParameter('view') ?? undefined;
const FIXED_VIEW = parseView(VIEW_PARAMETER ?? '');

let isApplied = false;

/** An embed applies the parameter to every run that it opens; the page applies it to the first, or to the lesson of its address. */
export function useViewParameter(): void {
  const session = useSession();
  const { open: lesson } = useLesson();
  const name = useSessionState((state) => (state.status === 'opening' ? undefined : state.name));
  useLayoutEffect(() => fixedView.set(session, { text: VIEW_PARAMETER, view: FIXED_VIEW }), [session]);
  useEffect(() => {
    if (FIXED_VIEW === undefined || name === undefined || isApplied) return;
    isApplied = !isEmbedded() && lesson === null;
    if (session.store.getState().view === null) session.chooseView(FIXED_VIEW);
  }, [session, name, lesson]);
}
