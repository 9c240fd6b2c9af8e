/** Draws the second connection of each link on which a snapshot travels, and names the two connections of the first. */
import type { ReactNode } from 'react';
import type { PlacedPipelines } from '#view/stage';
import styles from './link-layer.module.css';

export function Pipelines({ lines, names }: PlacedPipelines): ReactNode {
  if (lines.length === 0) return null;
  return (
    <g className={styles.pipeline} data-part="pipeline">
      <path d={lines.map((points) => `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`).join('')} />
      {names.map(({ text, x, y }) => (
        <text key={text} x={x} y={y} dy="0.35em">
          {text}
        </text>
      ))}
    </g>
  );
}
