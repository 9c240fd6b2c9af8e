/** The plates of a partition: the badges of sides that share one ring, and the reason for a cut. */

import type { ReactNode } from 'react';
import type { Area } from '#view/stage';
import { useText } from '../../../session-context.tsx';
import type { Annotated } from '../labels/use-annotations.ts';
import styles from './plates.module.css';

export function SideBadges({ annotated: { sides, places } }: { readonly annotated: Annotated }): ReactNode {
  return sides.map(({ nodes, wordings, isGood }, side) => {
    const place = places.sides[side];
    if (place === undefined) return null;
    const { x, y, width, height, wording } = place;
    return (
      <g key={nodes[0]} transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`} data-mark={`group ${side}`}>
        <rect className={styles.badge} x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} data-can={isGood} />
        <text className={styles.words} dy="0.35em" data-good={isGood}>
          {wordings[wording]}
        </text>
      </g>
    );
  });
}

/** Says that a refused certificate is the reason for a cut. */
export function RefusalLabel({ place: { x, y, width, height } }: { readonly place: Area }): ReactNode {
  const { marks } = useText();
  return (
    <g transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`} data-mark="refusal">
      <rect className={styles.badge} x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} data-refusal="" />
      <text className={styles.words} dy="0.35em" data-refusal="">
        {marks.certificateRefused}
      </text>
    </g>
  );
}
