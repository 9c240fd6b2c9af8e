/** Says what a jump over repetition skips, and how far it has come. It lies at the window's edge, so it neither covers nor moves the picture. */
import { type ReactNode, useEffect, useState } from 'react';
import { LIMITS } from '#sim';
import { useSession, useText } from '../../session-context.tsx';
import { skipInReplays, skipState } from './skip.ts';
import styles from './skip-notice.module.css';

/** Milliseconds between two looks at the progress, and for which the notice stays after the arrival. */
const PROGRESS_INTERVAL = 100;
const READING_TIME = 4_000;

/** Only a popover can leave the stage, which contains its fixed descendants. */
const show = (notice: HTMLElement | null): void => notice?.showPopover();

export function SkipNotice({ isPresented }: { readonly isPresented: boolean }): ReactNode {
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
    <p ref={show} popover="manual" className={styles.notice} role="status" data-presented={isPresented} data-paper="no">
      {(isDone ? words.done : words.going)(to - from, terms)}
      {!isDone && <progress aria-label={words.going(to - from, terms)} max={to - from} value={Math.max(0, computed - from)} />}
    </p>
  );
}
