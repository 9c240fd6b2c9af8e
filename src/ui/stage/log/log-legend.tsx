/** Explains the styles of a log cell and the marks of the leader's progress table. */
import { memo } from 'react';
import { useText } from '../../session-context.tsx';
import styles from './log-panel.module.css';

const STATES = ['unstable', 'stable', 'committed'] as const;

export const LogLegend = memo(function LogLegend() {
  const { screen, views, marks } = useText();
  return (
    <ul className={styles.legend}>
      {STATES.map((state) => (
        <li key={state} data-mark={`entry ${state}`}>
          <span className={styles.swatch} data-state={state} aria-hidden="true" />
          {screen.log.legend[state]}
        </li>
      ))}
      <li>
        <span className={styles.matchSign} aria-hidden="true" />
        {views.logs.matchIndex}
      </li>
      <li>
        <span className={styles.matchSign} data-in-flight="" aria-hidden="true" />
        {marks.inFlight}
      </li>
      <li>
        <NextSign />
        {views.logs.nextIndex}
      </li>
    </ul>
  );
});

/** The triangle that points at a follower's nextIndex. */
export function NextSign({ className, left }: { readonly className?: string | undefined; readonly left?: number }) {
  return (
    <svg className={className} style={{ left }} width="10" height="7" viewBox="0 0 10 7" aria-hidden="true">
      <path d="M5 0l5 7H0z" fill="var(--ink)" />
    </svg>
  );
}
