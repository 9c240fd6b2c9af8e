/** Names the next event, and says how soon it follows. */
import type { ReactNode } from 'react';
import { useFrame, useSession, useSessionState, useShownTime, useText } from '../../session-context.tsx';
import styles from './story.module.css';

export function Upcoming(): ReactNode {
  const session = useSession();
  const { screen } = useText();
  const now = useShownTime(useFrame());
  const words = screen.narration;
  const line = useSessionState(() => {
    const next = session.upcoming();
    if (next === undefined) return words.quiet;
    return words.line(words.next, words.inTime(words.upcoming[next.type](next.node), screen.millis(Math.max(0, next.time - now))));
  });
  return <p className={styles.upcoming}>{line}</p>;
}
