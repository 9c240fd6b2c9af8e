/** The legend's rows for the marks of the space-time diagram. */
import type { ReactNode } from 'react';
import { arrowShapes, dotShapes, makePen } from '#view/space-time';
import { LegendRow } from '../layout/legend-row.tsx';
import { useText } from '../session-context.tsx';
import { Shapes } from './shapes.tsx';

const PEN = makePen(false);

export function DiagramRows(): ReactNode {
  const { arrows, dots } = useText().spaceTime.legend;
  const look = (kind: keyof typeof arrows) =>
    ({ ink: 'message-append', shape: kind === 'reply' ? 'reply' : 'request', lost: kind === 'lost', thin: false }) as const;
  return (
    <>
      {(Object.keys(arrows) as (keyof typeof arrows)[]).map((kind) => (
        <LegendRow key={kind} name={arrows[kind]} means="">
          <Shapes shapes={arrowShapes(PEN, [-24, 0], [22, 0], look(kind))} />
        </LegendRow>
      ))}
      {(Object.keys(dots) as (keyof typeof dots)[]).map((kind) => (
        <LegendRow key={kind} name={dots[kind]} means="">
          <Shapes shapes={dotShapes(kind, PEN, 0, 0)} />
        </LegendRow>
      ))}
    </>
  );
}
