/** A row of the legend: a sample of a mark, its name and its meaning. */
import type { ReactNode } from 'react';
import type { Size } from '#view/stage';
import styles from './legend-row.module.css';

const SAMPLE_WIDTH = 68;

interface LegendRowProps {
  readonly name: string;
  readonly means: string;
  /** The row is left out while a lesson hides this. */
  readonly topic?: 'votes' | 'copies';
  /** The size of the sample, if it may be larger than usual. */
  readonly size?: Size | undefined;
  /** A sample in HTML, which takes the place of the shapes. */
  readonly sample?: ReactNode;
  /** SVG shapes around the origin. */
  readonly children?: ReactNode;
}

export function LegendRow({ name, means, topic, size, sample, children }: LegendRowProps): ReactNode {
  const [width, height] = [Math.max(SAMPLE_WIDTH, (size?.width ?? 0) + 14), Math.max(24, size?.height ?? 0)];
  return (
    <li className={styles.row} data-topic={topic}>
      {sample !== undefined ? (
        <span className={styles.sample} style={{ width }}>
          {sample}
        </span>
      ) : (
        <svg
          className={styles.picture}
          width={width}
          height={height}
          viewBox={`${-width / 2} ${-height / 2} ${width} ${height}`}
          aria-hidden="true"
        >
          {children}
        </svg>
      )}
      <span>
        <b>{name}</b> {means}
      </span>
    </li>
  );
}
