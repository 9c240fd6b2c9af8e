import { type ReactNode, useEffect } from 'react';
import type { SessionState } from '#session';
import { NoticeBar } from '#ui/kit/screens.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import styles from './present.module.css';

function hasLinkNotice({ notice }: SessionState): boolean {
  return notice !== null && (notice.code.includes('link.') || notice.code === 'not-fetched');
}

/** Says why a link on a slide without a stage did not open. The notice ends with the slide. */
export function LinkNotice(): ReactNode {
  const session = useSession();
  const isShown = useSessionState(hasLinkNotice);
  useEffect(() => {
    return () => {
      if (hasLinkNotice(session.store.getState())) session.dismissNotice();
    };
  }, [session]);
  if (!isShown) return null;
  return (
    <div className={styles.linkNotice}>
      <NoticeBar />
    </div>
  );
}
