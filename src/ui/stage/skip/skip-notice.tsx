/** Says what a jump over repetition skips, and how far it has come. It lies over the picture, which therefore does not move. */
import { type ReactNode, useEffect, useState } from 'react';
import { LIMITS } from '#sim';
import { useSession, useText } from '../../session-context.tsx';
import { skipInReplays, skipState } from './skip.ts';
import styles from './skip-notice.module.css';

/** Milliseconds between two looks at the progress, and for which the notice stays after the arrival. */
const PROGRESS_INTERVAL = 100;
const READING_TIME = 4_000;

export function SkipNotice(): ReactNode {
  const session = useSession();
  const { skip: words } = useText().situation;
  const { skip } = skipState.useValue();
  const [computed, setComputed] = useState(0);
  useEffect(() => skipInReplays(session), [session]);
  useEffect(() => {
    if (skip === undefined) return undefined;
    // The store's head lags behind the frames while they are computed.
    const timer = skip.isDone
      ? setInterval(() => skipState.set(session, { skip: undefined }), READING_TIME)
      : setInterval(() => setComputed(session.frame(LIMITS.frames).number), PROGRESS_INTERVAL);
    return () => clearInterval(timer);
  }, [session, skip]);
  if (skip === undefined) return null;
  const { from, to, terms, isDone } = skip;
  return (
    <p className={styles.notice} role="status" data-paper="no">
      {(isDone ? words.done : words.going)(to - from, terms)}
      {!isDone && <progress aria-label={words.going(to - from, terms)} max={to - from} value={Math.max(0, computed - from)} />}
    </p>
  );
}
