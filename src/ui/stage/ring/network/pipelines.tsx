/** Draws the second connection of each link on which a snapshot travels, and names the two connections of the first. */
import type { ReactNode } from 'react';
import type { Frame } from '#sim';
import { pipelineOf, type StageLayout } from '#view/stage';
import { useSetup } from '../../../session-context.tsx';
import styles from './link-layer.module.css';

export function Pipelines({ frame, layout }: { readonly frame: Frame; readonly layout: StageLayout }): ReactNode {
  const setup = useSetup();
  if (setup.bandwidth === 0) return null;
  const flights = frame.event.type === 'deliver' ? [frame.event.flight, ...frame.flights] : frame.flights;
  const pipelines = flights.flatMap((flight) => pipelineOf(layout, flight, setup) ?? []);
  if (pipelines[0] === undefined) return null;
  return (
    <g className={styles.pipeline} data-part="pipeline">
      <path d={pipelines.map(({ points }) => `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`).join('')} />
      {Object.entries(pipelines[0].labels).map(([name, { x, y }]) => (
        <text key={name} x={x} y={y} dy="0.35em">
          {name}
        </text>
      ))}
    </g>
  );
}
