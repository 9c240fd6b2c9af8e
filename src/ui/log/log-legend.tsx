/** Explains the styles of a log cell and, in the main view, the marks of the leader's progress table. */
import { memo } from 'react';
import { useFirstPageText } from '../session-context.tsx';
import styles from './log-panel.module.css';

const STATES = ['unstable', 'stable', 'committed'] as const;

interface LogLegendProps {
  readonly withProgress: boolean;
  /** Leaves out two styles of cells if the marks of progress need the room. */
  readonly isBrief: boolean;
}

export const LogLegend = memo(function LogLegend({ withProgress, isBrief }: LogLegendProps) {
  const { screen, views, marks } = useFirstPageText();
  return (
    <ul className={styles.legend}>
      {STATES.slice(isBrief && withProgress ? -1 : 0).map((state) => (
        <li key={state} data-mark={`entry ${state}`}>
          <span className={styles.swatch} data-state={state} aria-hidden="true" />
          {screen.log.legend[state]}
        </li>
      ))}
      {withProgress && (
        <>
          <li>
            <span className={styles.matchSign} aria-hidden="true" />
            <span data-length="long">{views.logs.matchIndex}</span>
            <span data-length="short">{views.logs.columns.match}</span>
          </li>
          <li>
            <span className={styles.matchSign} data-in-flight="" aria-hidden="true" />
            {marks.inFlight}
          </li>
          <li>
            <NextSign />
            <span data-length="long">{views.logs.nextIndex}</span>
            <span data-length="short">{views.logs.columns.next}</span>
          </li>
        </>
      )}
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
