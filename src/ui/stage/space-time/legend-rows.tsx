/** The legend of the Space-time view: the key of its diagram. */
import type { ReactNode } from 'react';
import { keyOf } from '#view/space-time';
import { Shapes } from '../../pictures/shapes.tsx';
import { useText } from '../../session-context.tsx';
import { LegendRow } from '../legend-row.tsx';
import { useDiagram } from './use-diagram.ts';

export function DiagramRows(): ReactNode {
  return keyOf(useDiagram().diagram, useText()).map(({ name, shapes, width }) => (
    <LegendRow key={name} name={name} means="" size={{ width, height: 32 }}>
      <Shapes shapes={shapes} />
    </LegendRow>
  ));
}
