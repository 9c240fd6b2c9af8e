/** A partition: a shaded area around each side, the wall between them with its name, and what each side can still do. */

import { memo } from 'react';
import type { PartitionGroup } from '#view/network';
import type { LabelPlace, StageLayout } from '#view/stage';
import { DISC, extentOf, PLATE_HEIGHT, placeOf } from '#view/stage';
import { useText } from '../../session-context.tsx';
import type { Annotated, Partition } from '../labels/use-annotations.ts';
import styles from './group-layer.module.css';

export const GroupLayer = memo(function GroupLayer({ groups, walls, layout }: Partition & { readonly layout: StageLayout }) {
  const width = 2 * extentOf(layout, 1) + (layout.terse ? 6 : 16);
  return (
    <g className={styles.groups} data-thin={layout.detail !== 'full'}>
      {groups.map((group) => (
        <path key={group.nodes.join('-')} className={styles.outline} d={outline(layout, group)} strokeWidth={width} />
      ))}
      {walls.map((wall) => {
        const d = `M${wall.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;
        return (
          <g key={d}>
            <path className={styles.wall} d={d} />
            <path className={styles.hatch} d={d} />
          </g>
        );
      })}
    </g>
  );
});

interface GroupBadgesProps {
  readonly groups: readonly PartitionGroup[];
  readonly annotated: Annotated;
}

export function GroupBadges({ groups, annotated: { sides, places } }: GroupBadgesProps) {
  const { network } = useText();
  return (
    <g>
      {places.walls.map(({ at, left, right }) => (
        <g key={`${left}-${right}`} data-mark={`wall ${left}-${right}`} transform={`translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`}>
          <rect className={styles.plate} x={-24} y={-PLATE_HEIGHT / 2} width={48} height={PLATE_HEIGHT} rx={6} />
          <text className={styles.name} dy="0.35em">
            {network.wall(left, right)}
          </text>
        </g>
      ))}
      {groups.map(({ nodes, canCommit }, side) => {
        const place = places.sides[side];
        const name = network.groupName(side);
        return (
          <g key={name}>
            {nodes.map((id) => {
              const at = places.letters.get(id);
              return (
                at && (
                  <g key={id} transform={`translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`} data-mark={`group ${side}`}>
                    <Letter name={name} isGood={place !== undefined && canCommit} />
                  </g>
                )
              );
            })}
            {place && <Badge place={place} side={side} name={name} text={sides[side]?.[place.wording] ?? ''} can={canCommit} />}
          </g>
        );
      })}
    </g>
  );
}

interface BadgeProps {
  readonly place: LabelPlace;
  readonly side: number;
  readonly name: string;
  readonly text: string;
  readonly can: boolean;
}

function Badge({ place: { x, y, width, height }, side, name, text, can }: BadgeProps) {
  return (
    <g transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`} data-mark={`group ${side}`}>
      <rect className={styles.badge} x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} data-can={can} />
      <Letter name={name} isGood={can} x={(height - width) / 2} />
      <text className={styles.words} x={8} dy="0.35em" data-good={can}>
        {text}
      </text>
    </g>
  );
}

function Letter({ name, isGood, x = 0 }: { readonly name: string; readonly isGood: boolean; readonly x?: number }) {
  return (
    <>
      <circle className={styles.disc} cx={x} r={DISC / 2} data-good={isGood} />
      <text className={styles.letter} x={x} dy="0.36em">
        {name}
      </text>
    </>
  );
}

function outline(layout: StageLayout, group: PartitionGroup): string {
  const points = group.nodes.map((id) => placeOf(layout, id)).map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`);
  return points.length === 1 ? `M${points[0]}h0.1` : `M${points.join('L')}Z`;
}
