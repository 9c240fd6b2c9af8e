/** A row of the legend: a sample of a mark, its name and its meaning. */
import type { ReactNode } from 'react';
import styles from './legend-panel.module.css';

interface LegendRowProps {
  readonly name: string;
  readonly means: string;
  /** The row is left out while a lesson hides this. */
  readonly topic?: 'terms' | 'votes';
  /** SVG shapes around the origin, at most 60 by 22 pixels. */
  readonly children: ReactNode;
}

export function LegendRow({ name, means, topic, children }: LegendRowProps): ReactNode {
  return (
    <div className={styles.row} data-topic={topic}>
      <dt>
        <svg className={styles.picture} width="60" height="22" viewBox="-30 -11 60 22" aria-hidden="true">
          {children}
        </svg>
        {name}
      </dt>{' '}
      <dd>{means}</dd>
    </div>
  );
}

/** A sample that is a short text in the colour of a term. */
export function TermSample({ children }: { readonly children: string }): ReactNode {
  return (
    <>
      <rect className={styles.cell} x="-25" y="-10" width="50" height="20" rx="4" />
      <text className={styles.cellText} dy="0.36em">
        {children}
      </text>
    </>
  );
}
